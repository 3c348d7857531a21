package io.otedama.stratum.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hex;
import io.otedama.internal.ByteArrays;
import io.otedama.stratum.v1.Ascii;
import io.otedama.stratum.v1.RequestJson;
import io.otedama.stratum.v1.V1Replies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A parsed Stratum V1 request from a miner, which can encode its own response. Immutable. */
record DownstreamRequest(JsonNode id, String method, JsonNode params) {
    /** Parses a line. Returns null if it is not a request. */
    static @Nullable DownstreamRequest parse(byte[] line, int length) {
        try (RequestJson json = new RequestJson(line, length)) {
            JsonNode root = json.readNext();
            JsonNode method = root.get("method");
            return method == null || !method.isTextual()
                    ? null
                    : new DownstreamRequest(root.path("id"), method.textValue(), root.path("params"));
        } catch (IOException | NumberFormatException e) {
            return null;
        }
    }

    /** Returns a parameter as text, or an empty string if it is missing or not a scalar. */
    String text(int index) {
        return params.path(index).asText("");
    }

    /**
     * Decodes a hex parameter, or returns null unless it has exactly {@code count} bytes. Spaces are accepted in place
     * of leading zeros, because some firmware pads that way.
     */
    byte @Nullable [] paddedBytes(int index, int count) {
        String text = text(index);
        String digits = text.stripLeading();
        boolean valid = text.length() == 2 * count
                && !digits.isEmpty()
                && digits.chars().allMatch(HexFormat::isHexDigit);
        return valid ? Hex.decode("0".repeat(text.length() - digits.length()) + digits) : null;
    }

    /** Parses a parameter of eight hex digits, or returns null if it has any other form. */
    @Nullable
    Integer word(int index) {
        return text(index).length() == 2 * Integer.BYTES ? Ascii.hexWord(text(index)) : null;
    }

    /**
     * Encodes the response line. It is empty for a notification, which expects no response.
     *
     * @param reply the part after the ID, from {@link V1Replies}
     */
    byte[] encodeResponse(byte[] reply) {
        if (id.isMissingNode() || id.isNull()) {
            return new byte[0];
        }
        return ByteArrays.concat(V1Replies.HEAD, id.toString().getBytes(StandardCharsets.UTF_8), reply);
    }
}
