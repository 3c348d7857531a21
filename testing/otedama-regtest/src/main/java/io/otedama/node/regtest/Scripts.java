package io.otedama.node.regtest;

import io.otedama.chain.Hex;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Sha256;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Builds the few script forms that this chain uses, and counts the signature operations in any script. */
final class Scripts {
    static final int OP_RETURN = 0x6a;

    /** {@code OP_TRUE}: anyone can spend it, without a witness. */
    private static final byte[] TRUE = {0x51};

    private static final int OP_1 = 0x51;
    private static final int OP_16 = 0x60;
    /** Precedes pushes whose length is at least this opcode's value. */
    static final int OP_PUSHDATA1 = 0x4c;

    private static final int OP_PUSHDATA4 = 0x4e;
    private static final int OP_CHECKSIG = 0xac;
    private static final int OP_CHECKSIGVERIFY = 0xad;
    private static final int OP_CHECKMULTISIG = 0xae;
    private static final int OP_CHECKMULTISIGVERIFY = 0xaf;
    private static final int MULTISIG_COST = 20;
    private static final int MAX_SCRIPT_BYTES = 10_000;

    private Scripts() {}

    static byte[] anyoneCanSpend() {
        return TRUE.clone();
    }

    static boolean isAnyoneCanSpend(byte[] script) {
        return script.length == 1 && script[0] == TRUE[0];
    }

    /** Builds a script of one short push between two hex-encoded opcode sequences. */
    static byte[] withPush(String before, byte[] pushed, String after) {
        return ByteArrays.concat(Hex.decode(before), new byte[] {(byte) pushed.length}, pushed, Hex.decode(after));
    }

    /** P2WSH: version 0 and the SHA-256 of the script. */
    static byte[] witnessScriptHash(byte[] witnessScript) {
        return withPush("00", Sha256.of(witnessScript), "");
    }

    /** P2SH: OP_HASH160, the hash of the script, OP_EQUAL. */
    static byte[] scriptHash(byte[] script) {
        return withPush("a9", Ripemd160.of(Sha256.of(script)), "87");
    }

    static boolean isScriptHash(byte[] script) {
        return script.length == 23 && (script[0] & 0xff) == 0xa9 && script[1] == 20 && (script[22] & 0xff) == 0x87;
    }

    /** P2WPKH: version 0 and the hash of the key. */
    static byte[] witnessKeyHash(byte[] hash20) {
        return withPush("00", hash20, "");
    }

    /** Returns whether the script is a witness program of any version, 2 to 40 bytes long. */
    static boolean isWitnessProgram(byte[] script) {
        int op = script.length < 4 || script.length > 42 ? -1 : script[0] & 0xff;
        return (op == 0 || (op >= OP_1 && op <= OP_16)) && script[1] == script.length - 2;
    }

    static boolean isWitnessScriptHash(byte[] script) {
        return script.length == 34 && script[0] == 0 && script[1] == 32;
    }

    /** Returns whether outputs with this script are provably unspendable, and so are left out of the UTXO set. */
    static boolean isUnspendable(byte[] script) {
        return (script.length > 0 && (script[0] & 0xff) == OP_RETURN) || script.length > MAX_SCRIPT_BYTES;
    }

    /** Returns the minimal push of a height, which BIP 34 requires at the start of a coinbase script. */
    static byte[] heightPush(int height) {
        if (height >= 1 && height <= 16) {
            return new byte[] {(byte) (OP_1 + height - 1)};
        }
        int length = BigInteger.valueOf(height).bitLength() / 8 + 1; // includes room for the sign bit
        return withPush(
                "",
                Arrays.copyOf(LittleEndian.bytes(Integer.BYTES).putInt(height).array(), length),
                "");
    }

    /** Counts signature operations by the pre-SegWit rules, under which each multisig counts as 20. */
    static int legacySignatureOperations(byte[] script) {
        int count = 0;
        ByteBuffer in = ByteBuffer.wrap(script);
        while (in.hasRemaining()) {
            int op = in.get() & 0xff;
            if (op <= OP_PUSHDATA4) {
                skipPush(in, op);
            } else if (op == OP_CHECKSIG || op == OP_CHECKSIGVERIFY) {
                count++;
            } else if (op == OP_CHECKMULTISIG || op == OP_CHECKMULTISIGVERIFY) {
                count += MULTISIG_COST;
            }
        }
        return count;
    }

    /** Skips the data of a push. A push that runs past the end terminates the script, as in Bitcoin Core. */
    private static void skipPush(ByteBuffer in, int op) {
        long length = op < OP_PUSHDATA1 ? op : 0;
        int lengthBytes = op < OP_PUSHDATA1 ? 0 : 1 << (op - OP_PUSHDATA1);
        for (int i = 0; i < lengthBytes && in.hasRemaining(); i++) {
            length |= (in.get() & 0xffL) << (8 * i);
        }
        in.position(in.position() + (int) Math.min(length, in.remaining()));
    }

    /**
     * Returns a transaction's cost against the block's sigop limit: four for each signature operation in its scripts.
     */
    static int signatureOperationCost(RegtestTransaction transaction) {
        int count = 0;
        for (TxInput input : transaction.inputs()) {
            count += legacySignatureOperations(input.script());
        }
        for (TxOutput output : transaction.outputs()) {
            count += legacySignatureOperations(output.script());
        }
        return count * RegtestTransaction.WITNESS_SCALE;
    }
}
