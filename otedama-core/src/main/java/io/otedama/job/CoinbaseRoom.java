package io.otedama.job;

import io.otedama.annotation.Internal;

/** Tracks the bytes and signature operations that remain for payout outputs in a coinbase. Not thread-safe. */
@Internal
public final class CoinbaseRoom {
    /**
     * The sigop cost that the outputs may add, which Bitcoin Core reserves for them in a template
     * (coinbase_output_max_additional_sigops).
     */
    static final int MAX_SIGOP_COST = 400;

    private static final int REMAINDER_SIGOP_COST = 4; // P2PKH, the most expensive address type.
    private static final int LEGACY_FACTOR = 4;
    private static final int MULTISIG_OPS = 20;
    private static final int OP_PUSHDATA1 = 0x4c;
    private static final int OP_PUSHDATA4 = 0x4e;

    private long bytes;
    private int sigOps = MAX_SIGOP_COST - REMAINDER_SIGOP_COST;

    /** @param budgetBytes the bytes available for outputs, as passed to a {@link io.otedama.spi.CoinbaseSplitSource} */
    public CoinbaseRoom(int budgetBytes) {
        this.bytes = budgetBytes;
    }

    /** Reserves room for an output. Returns false if it does not fit, and then for all later outputs too. */
    public boolean take(byte[] script) {
        bytes -= CoinbaseBytes.outputSize(script);
        sigOps -= sigOpCost(script);
        return bytes >= 0 && sigOps >= 0;
    }

    /**
     * Returns what an output script adds to a block's sigop cost (BIP 141): four per operation. Operations are counted
     * as in Bitcoin Core's legacy count (CScript::GetSigOpCount, not accurate), with 20 for each multisig. Witness
     * programs and P2SH cost nothing here.
     */
    static int sigOpCost(byte[] script) {
        int operations = 0;
        int offset = 0;
        while (offset < script.length) {
            int opcode = script[offset++] & 0xff;
            if (opcode < OP_PUSHDATA1) {
                offset += opcode;
            } else if (opcode <= OP_PUSHDATA4) {
                int lengthBytes = 1 << (opcode - OP_PUSHDATA1);
                long length = littleEndian(script, offset, lengthBytes);
                if (length > script.length - offset - lengthBytes) {
                    break; // The push runs past the end of the script, so nothing after it is read.
                }
                offset += lengthBytes + (int) length;
            } else if (opcode == 0xac || opcode == 0xad) { // CHECKSIG, CHECKSIGVERIFY
                operations++;
            } else if (opcode == 0xae || opcode == 0xaf) { // CHECKMULTISIG, CHECKMULTISIGVERIFY
                operations += MULTISIG_OPS;
            }
        }
        return LEGACY_FACTOR * operations;
    }

    private static long littleEndian(byte[] script, int from, int bytes) {
        long value = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            value = value << 8 | (from + i < script.length ? script[from + i] & 0xff : 0xff);
        }
        return value;
    }
}
