package io.otedama.monero.rpc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.internal.ResponseBudget;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** The largest response that is parsed, within the {@link ResponseBudget}. Jackson's own limits need version 2.18. */
record ResponseLimits(long maxChars, long maxTokens) {
    ResponseLimits {
        maxChars = Math.min(maxChars, ResponseBudget.MAX_BYTES);
        maxTokens = Math.min(maxTokens, ResponseBudget.MAX_JSON_TOKENS);
    }

    /** @throws StreamConstraintsException if the response exceeds a limit */
    JsonNode parse(ObjectMapper json, Reader response) throws IOException {
        try (JsonParser parser = countingTokens(json.createParser(countingChars(response)))) {
            return parser.nextToken() == null ? MissingNode.getInstance() : json.readTree(parser);
        }
    }

    private Reader countingChars(Reader response) {
        return new FilterReader(response) {
            private long chars;

            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                requireAtMost(maxChars, chars, "characters");
                int read = in.read(buffer, offset, length);
                chars += Math.max(read, 0);
                return read;
            }
        };
    }

    private JsonParser countingTokens(JsonParser parser) {
        return new JsonParserDelegate(parser) {
            private long tokens;

            @Override
            public @Nullable JsonToken nextToken() throws IOException {
                requireAtMost(maxTokens, ++tokens, "tokens");
                return delegate.nextToken();
            }
        };
    }

    private static void requireAtMost(long limit, long count, String unit) throws StreamConstraintsException {
        if (count > limit) {
            throw new StreamConstraintsException("more than " + limit + " " + unit);
        }
    }
}
