package io.otedama.stratum.v1;

import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.share.ShareVerdict;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * Pre-encoded Stratum V1 responses: the bytes that follow the request id, always with both {@code result} and
 * {@code error}, and a line feed. The responses to shares are constants.
 */
public final class V1Replies {
    /** Error codes of Stratum V1. */
    static final int OTHER = 20;

    public static final int UNAUTHORIZED = 24;
    static final int METHOD_NOT_FOUND = -3;

    public static final byte[] HEAD = Ascii.bytes("{\"id\":");
    static final byte[] NULL_ID = Ascii.bytes("null");
    public static final byte[] TRUE = result("true");
    static final byte[] EMPTY_LIST = result("[]");

    /**
     * Sent instead of an empty list if the block has transactions: bfgminer checks the list against the merkle branch
     * and would treat it as false.
     */
    static final byte[] NOT_LISTED = otherError("transactions are not listed");

    public static final byte[] PONG = result("\"pong\"");
    public static final byte[] NO_SUCH_METHOD = error(METHOD_NOT_FOUND, "method not found");
    static final byte[] POOL_FULL = otherError("pool accepts no more connections");

    /** The maximum length of the reason sent to a rejected worker. */
    static final int MAX_REASON_CHARS = 256;

    private static final Map<ShareVerdict, byte[]> VERDICTS = verdicts();

    private V1Replies() {}

    /**
     * @param json the result, as JSON
     */
    public static byte[] result(String json) {
        return Ascii.bytes(",\"result\":" + json + ",\"error\":null}\n");
    }

    public static byte[] error(int code, String message) {
        String quoted = Ascii.json(TextNode.valueOf(message));
        return Ascii.bytes(",\"result\":null,\"error\":[" + code + "," + quoted + ",null]}\n");
    }

    /** Encodes an error with the generic code 20. */
    public static byte[] otherError(String message) {
        return error(OTHER, message);
    }

    /** Encodes the response to {@code mining.subscribe}. The extranonce1 also serves as the subscription ID. */
    public static byte[] subscribed(String extranonce1, int extranonce2Size) {
        return result("[[[\"mining.set_difficulty\",\"" + extranonce1 + "\"],[\"mining.notify\",\"" + extranonce1
                + "\"]],\"" + extranonce1 + "\"," + extranonce2Size + "]");
    }

    /** Encodes the response to a rejected login, truncating a long reason. */
    static byte[] loginRejected(String reason) {
        boolean fits = reason.length() <= MAX_REASON_CHARS;
        return error(UNAUTHORIZED, fits ? reason : reason.substring(0, MAX_REASON_CHARS));
    }

    /** Returns the response to a share. The array is shared between calls. */
    public static byte[] verdict(ShareVerdict verdict) {
        return Objects.requireNonNull(VERDICTS.get(verdict));
    }

    private static Map<ShareVerdict, byte[]> verdicts() {
        Map<ShareVerdict, byte[]> replies = new EnumMap<>(ShareVerdict.class);
        for (ShareVerdict verdict : ShareVerdict.values()) {
            replies.put(verdict, verdict.isAccepted() ? TRUE : error(verdict.code(), verdict.message()));
        }
        return replies;
    }
}
