package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.annotation.Internal;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Limits the number of JSON tokens, and thus the size of a parsed tree. Jackson's own limit needs version 2.18. */
@Internal
public final class BoundedParser extends JsonParserDelegate {
    private final long maxTokens;
    private long tokens;

    BoundedParser(JsonParser parser, long maxTokens) {
        super(parser);
        this.maxTokens = maxTokens;
    }

    /**
     * Parses a document; an empty one gives a missing node.
     *
     * @throws StreamConstraintsException if it has more than {@code maxTokens} tokens
     */
    public static JsonNode readTree(ObjectMapper json, JsonParser document, long maxTokens) throws IOException {
        try (JsonParser parser = new BoundedParser(document, maxTokens)) {
            return parser.nextToken() == null ? MissingNode.getInstance() : json.readTree(parser);
        }
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
        JsonToken token = delegate.nextToken();
        if (token != null && ++tokens > maxTokens) {
            throw new StreamConstraintsException("Token count exceeds the maximum of " + maxTokens);
        }
        return token;
    }
}
