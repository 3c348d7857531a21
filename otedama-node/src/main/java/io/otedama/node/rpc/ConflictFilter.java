package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drops the lists of conflicting transactions from a wallet's history, and keeps them out of the response's size limit. The
 * entry of each output repeats that list, so a stranger who often replaces a payment with many outputs could exceed any
 * limit. The time limit still applies.
 */
final class ConflictFilter extends JsonParserDelegate {
    private static final Set<String> METHODS = Set.of("listtransactions", "listsinceblock");
    private static final Set<String> FIELDS = Set.of("walletconflicts", "mempoolconflicts");

    /** Two quotes and a comma. */
    private static final int PUNCTUATION_BYTES = 3;

    private final ResponseStream body;

    ConflictFilter(JsonParser parser, ResponseStream body) {
        super(parser);
        this.body = body;
    }

    static boolean appliesTo(String method) {
        return METHODS.contains(method);
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
        JsonToken token = delegate.nextToken();
        while (token == JsonToken.FIELD_NAME && FIELDS.contains(delegate.currentName())) {
            skipValue();
            token = delegate.nextToken();
        }
        return token;
    }

    private void skipValue() throws IOException {
        if (delegate.nextToken() != JsonToken.START_ARRAY) {
            delegate.skipChildren();
            return;
        }
        while (delegate.nextToken() != JsonToken.END_ARRAY) {
            if (delegate.hasToken(JsonToken.VALUE_STRING)) {
                body.exempt(delegate.getTextLength() + PUNCTUATION_BYTES);
            }
            delegate.skipChildren();
        }
    }
}
