package io.otedama.node.regtest;

import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates realistic transactions for an {@link UncheckedChain}: one to three P2WPKH inputs and one or two outputs.
 * They have the shape and size of real payments, but their signatures are random bytes.
 */
final class SyntheticPayments {
    private static final int SIGNATURE_BYTES = 72;
    private static final int KEY_BYTES = 33;
    private static final int KEY_HASH_BYTES = 20;
    private static final int MAX_FEE_RATE = 40;
    private static final long MAX_VALUE = 50_000_000;

    /** One in this many transactions spends an output of an earlier one. */
    private static final int CHAINED_ONE_IN = 10;

    private final SplittableRandom random;
    private final int scriptBytes;

    /** @param scriptBytes the size of an extra script in each transaction's first witness, 0 (none) to 252 */
    SyntheticPayments(SplittableRandom random, int scriptBytes) {
        this.random = random;
        this.scriptBytes = scriptBytes;
    }

    /** Generates a payment, which may spend an output of one of the earlier ones. */
    MempoolEntry next(List<MempoolEntry> earlier) {
        boolean chained = !earlier.isEmpty() && random.nextInt(CHAINED_ONE_IN) == 0;
        OutPoint first = chained
                ? new OutPoint(earlier.get(random.nextInt(earlier.size())).txid(), 0)
                : unknownOutput();
        int roll = random.nextInt(100);
        List<TxInput> inputs = new ArrayList<>();
        for (int i = 0; i < (roll < 65 ? 1 : roll < 90 ? 2 : 3); i++) {
            List<byte[]> witness = witness(i == 0 ? scriptBytes : 0);
            inputs.add(TxInput.unsigned(i == 0 ? first : unknownOutput()).withWitness(witness));
        }
        List<TxOutput> outputs = new ArrayList<>();
        for (int remaining = random.nextInt(100) < 25 ? 1 : 2; remaining > 0; remaining--) {
            outputs.add(new TxOutput(
                    random.nextLong(1_000, MAX_VALUE), Scripts.witnessKeyHash(randomBytes(KEY_HASH_BYTES))));
        }
        RegtestTransaction payment = new RegtestTransaction(2, inputs, outputs, 0);
        long fee = RelayRules.virtualBytes(payment) * (1 + random.nextInt(MAX_FEE_RATE));
        return new MempoolEntry(payment, fee, inputs.size());
    }

    private OutPoint unknownOutput() {
        return new OutPoint(Hash256.ofInternal(randomBytes(Hash256.BYTES)), random.nextInt(4));
    }

    private List<byte[]> witness(int extraScriptBytes) {
        byte[] signature = randomBytes(SIGNATURE_BYTES);
        signature[0] = 0x30; // DER sequence
        signature[1] = 0x45;
        signature[SIGNATURE_BYTES - 1] = 1; // SIGHASH_ALL
        byte[] key = randomBytes(KEY_BYTES);
        key[0] = (byte) (2 + (key[0] & 1));
        return extraScriptBytes == 0 ? List.of(signature, key) : List.of(signature, key, randomBytes(extraScriptBytes));
    }

    private byte[] randomBytes(int length) {
        return ByteArrays.random(random, length);
    }
}
