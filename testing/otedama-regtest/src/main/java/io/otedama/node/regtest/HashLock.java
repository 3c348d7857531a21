package io.otedama.node.regtest;

import io.otedama.internal.Calls;
import io.otedama.internal.Sha256;
import java.util.Arrays;
import java.util.List;

/**
 * The output script that this chain uses in place of keys: anyone who reveals the preimage can spend it. It is real
 * Bitcoin script, so the chain verifies ownership without elliptic-curve cryptography.
 *
 * <pre>
 *   lock     OP_SHA256 PUSH32 sha256(preimage) OP_EQUAL
 *   output   OP_0 PUSH32 sha256(lock)                    (pay to witness script hash)
 *   witness  preimage, lock
 *
 *   where there is no segwit:
 *   output   OP_HASH160 PUSH20 hash160(lock) OP_EQUAL    (pay to script hash)
 *   script   preimage, lock
 * </pre>
 */
final class HashLock {
    private static final int LOCK_BYTES = 35;

    private static final String EVAL_FALSE_MESSAGE =
            "Script evaluated without error but finished with a false/empty top stack element";

    private final byte[] preimage;
    private final byte[] lock;
    private final byte[] outputScript;
    private final boolean segwit;

    HashLock(byte[] preimage, boolean segwit) {
        this.segwit = segwit;
        this.preimage = preimage.clone();
        this.lock = lockScript(Sha256.of(preimage));
        this.outputScript = segwit ? Scripts.witnessScriptHash(lock) : Scripts.scriptHash(lock);
    }

    /** Returns the script that pays to this lock. The array is shared and must not be modified. */
    byte[] outputScript() {
        return outputScript;
    }

    /** Returns the input with the witness or script that unlocks this lock. */
    TxInput unlock(TxInput input) {
        if (segwit) {
            return input.withWitness(List.of(preimage.clone(), lock.clone()));
        }
        byte[] script =
                new ByteWriter().writeVarBytes(preimage).writeVarBytes(lock).toBytes();
        return new TxInput(input.previous(), script, input.sequence(), List.of());
    }

    /** Like {@link #checkWitness}, for a pay-to-script-hash output and the pushes in an input's script. */
    static String checkScript(byte[] outputScript, TxInput input) {
        if (!input.witness().isEmpty()) {
            return "Witness provided for non-witness script";
        }
        List<byte[]> pushes = pushes(input.script());
        boolean isValid = pushes.size() == 2
                && Arrays.equals(Scripts.scriptHash(pushes.get(1)), outputScript)
                && isPreimageOf(pushes.get(0), pushes.get(1));
        return isValid ? "" : EVAL_FALSE_MESSAGE;
    }

    /**
     * Verifies the witness that spends a pay-to-witness-script-hash output.
     *
     * @return Bitcoin Core's error message, or empty if the witness is valid
     */
    static String checkWitness(byte[] outputScript, List<byte[]> witness) {
        if (witness.isEmpty()) {
            return "Witness program was passed an empty witness";
        }
        byte[] lock = witness.get(witness.size() - 1);
        if (!Arrays.equals(Scripts.witnessScriptHash(lock), outputScript)) {
            return "Witness program hash mismatch";
        }
        if (!isLock(lock)) {
            return "Witness script is not a hash lock, the only kind this chain supports";
        }
        if (witness.size() != 2) {
            return witness.size() < 2
                    ? "Operation not valid with the current stack size"
                    : "Stack size must be exactly one after execution";
        }
        return isPreimageOf(witness.get(0), lock) ? "" : EVAL_FALSE_MESSAGE;
    }

    /** Parses a script of exactly two short pushes; returns an empty list for any other script. */
    private static List<byte[]> pushes(byte[] script) {
        return Calls.parsed(() -> ByteReader.parseAll(
                        script, "script", in -> List.of(ByteReader.varBytes(in), ByteReader.varBytes(in))))
                .orElse(List.of());
    }

    private static boolean isPreimageOf(byte[] preimage, byte[] lock) {
        return Arrays.equals(lockScript(Sha256.of(preimage)), lock);
    }

    private static boolean isLock(byte[] script) {
        return script.length == LOCK_BYTES
                && Arrays.equals(lockScript(Arrays.copyOfRange(script, 2, LOCK_BYTES - 1)), script);
    }

    private static byte[] lockScript(byte[] hash) {
        return Scripts.withPush("a8", hash, "87");
    }
}
