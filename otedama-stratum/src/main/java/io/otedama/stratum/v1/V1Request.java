package io.otedama.stratum.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Difficulty;
import io.otedama.internal.ClientText;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A Stratum V1 request as parsed by {@link V1RequestParser}. Its id is in the {@link RequestId} that was passed to the
 * parser.
 *
 * @param method empty when the line is a response, which a server ignores
 * @param params missing when there are none
 * @param problem why the line is not a valid request, or null; never contains what the client sent
 */
record V1Request(String method, JsonNode params, @Nullable String problem) {
    static V1Request malformed(String problem) {
        return new V1Request("", MissingNode.getInstance(), problem);
    }

    /** Returns whether the line is a response. The pool sends no requests, so it ignores responses. */
    boolean isResponse() {
        return method.isEmpty() && problem == null;
    }

    /** Returns a parameter as text, or an empty string if it is missing, null or not a scalar. */
    String text(int index) {
        return params.path(index).asText("");
    }

    /** Parses a JSON number or numeric string. Returns null if the value is neither, or is too long. */
    static @Nullable BigDecimal number(JsonNode value) {
        // Trailing zeros do not count towards the length. Removing them could overflow an extreme exponent.
        boolean isOrdinaryDecimal =
                value.isBigDecimal() && Math.abs((long) value.decimalValue().scale()) <= Short.MAX_VALUE;
        return ClientText.number(
                isOrdinaryDecimal ? value.decimalValue().stripTrailingZeros().toString() : value.asText(""));
    }

    /** Parses a difficulty from a client. Returns null unless it is a positive number. */
    static @Nullable Difficulty difficulty(JsonNode value) {
        BigDecimal number = number(value);
        return number == null || number.signum() <= 0 ? null : Difficulty.of(number);
    }
}
