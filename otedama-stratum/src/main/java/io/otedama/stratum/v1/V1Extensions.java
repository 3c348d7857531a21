package io.otedama.stratum.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.session.MinerSession;

/**
 * Negotiates the extensions of one {@code mining.configure} request (BIP 310). The result lists every requested
 * extension, with false for those that are not supported.
 */
final class V1Extensions {
    /** The maximum number of extensions per request; the rest are ignored. */
    static final int MAX_EXTENSIONS = 16;

    /** The maximum length of an extension name that is echoed in the response. */
    static final int MAX_NAME_CHARS = 64;

    private static final int ALL_BITS = 0xffffffff;

    private final MinerSession session;
    private final ObjectNode result = JsonNodeFactory.instance.objectNode();
    private int versionMask;

    V1Extensions(MinerSession session) {
        this.session = session;
    }

    /**
     * Negotiates the requested extensions.
     *
     * @param names the extension names
     * @param options their parameters
     * @return the result as JSON
     */
    String negotiate(JsonNode names, JsonNode options) {
        for (int i = 0; i < names.size() && i < MAX_EXTENSIONS; i++) {
            String name = names.get(i).asText("");
            if (name.length() <= MAX_NAME_CHARS) {
                negotiate(name, options);
            }
        }
        return Ascii.json(result);
    }

    /**
     * Returns the mask to send after the response, or 0 for none. Before the first job it is 0 and the mask is sent
     * with that job, because some firmware mistakes any message that precedes the {@code mining.subscribe} response for
     * that response.
     */
    int versionMask() {
        return session.currentTarget() == null ? 0 : versionMask;
    }

    private void negotiate(String name, JsonNode options) {
        switch (name) {
            case "version-rolling" -> negotiateVersionRolling(options.path("version-rolling.mask"));
            case "minimum-difficulty" -> negotiateMinimumDifficulty(options.path("minimum-difficulty.value"));
            case "subscribe-extranonce", "info" -> result.put(name, true);
            default -> result.put(name, false);
        }
    }

    private void negotiateVersionRolling(JsonNode mask) {
        String text = mask.asText("");
        Integer minerMask = text.isEmpty() ? Integer.valueOf(ALL_BITS) : Ascii.hexWord(text);
        if (minerMask == null) {
            result.put("version-rolling", "mask must be hex");
            return;
        }
        // Negotiation succeeds even with fewer bits than the miner's minimum; it may roll the bits that it was granted.
        versionMask = session.negotiateVersionMask(minerMask);
        result.put("version-rolling", versionMask != 0);
        if (versionMask != 0) {
            result.put("version-rolling.mask", Hex.encode8(versionMask));
        }
    }

    private void negotiateMinimumDifficulty(JsonNode value) {
        if (V1Request.number(value) == null) {
            result.put("minimum-difficulty", "value must be a number");
            return;
        }
        Difficulty minimum = V1Request.difficulty(value);
        session.minimumDifficulty(minimum == null ? Difficulty.MIN : minimum); // A value of 0 clears the minimum.
        result.put("minimum-difficulty", true);
    }
}
