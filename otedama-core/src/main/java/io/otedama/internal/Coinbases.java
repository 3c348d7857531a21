package io.otedama.internal;

/**
 * Serialises the parts of a coinbase before and after the extranonce, without witness. The pool and job-declaring
 * miners share it, so that they produce identical bytes.
 *
 * <p>The prefix consists of the version, an input count of 1, the null outpoint, the script length and the start of the
 * input script. The suffix consists of the input's sequence number, the outputs and the lock time.
 */
public final class Coinbases {
    /** The offset of the script length, after the version, the input count and the outpoint. */
    public static final int SCRIPT_LENGTH_OFFSET = 4 + 1 + 36;

    /** The consensus limit: a coinbase script has 2 to 100 bytes. */
    public static final int MAX_SCRIPT_BYTES = 100;

    private Coinbases() {}

    /**
     * Serialises the part before the extranonce.
     *
     * @param scriptRest the number of script bytes after its head, including the extranonce
     */
    public static byte[] prefix(int version, byte[] scriptHead, int scriptRest) {
        return LittleEndian.bytes(SCRIPT_LENGTH_OFFSET + 1 + scriptHead.length)
                .putInt(version)
                .put((byte) 1)
                .put(new byte[Sha256.HASH_BYTES])
                .putInt(-1)
                .put((byte) (scriptHead.length + scriptRest))
                .put(scriptHead)
                .array();
    }

    /**
     * Serialises the part after the extranonce.
     *
     * @param outputs the output count as a CompactSize, followed by the outputs
     */
    public static byte[] suffix(int sequence, byte[] outputs, int lockTime) {
        return LittleEndian.bytes(outputs.length + 2 * Integer.BYTES)
                .putInt(sequence)
                .put(outputs)
                .putInt(lockTime)
                .array();
    }
}
