package io.otedama.bench.node;

import io.otedama.chain.Hash256;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.LittleEndian;
import io.otedama.node.regtest.rpc.CoreAnswers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Payments as wallets make them: one to three P2WPKH inputs, one or two outputs, witness of a signature and a key. They have the shape and
 * size of real ones; their signatures are noise.
 */
final class MockPayments {
    private static final int SIGNATURE_BYTES = 72;
    private static final int KEY_BYTES = 33;
    private static final int KEY_HASH_BYTES = 20;
    private static final int SEQUENCE = 0xfffffffd;
    private static final int MAX_FEE_RATE = 40;
    private static final long MAX_VALUE = 50_000_000;
    private static final int MAX_BYTES = 1_024;

    /** One in so many spends an output of an earlier one. */
    private static final int CHAINED_ONE_IN = 10;

    private final SplittableRandom random;
    private final int scriptBytes;
    private final Sha256d sha = new Sha256d();

    private MockPayments(long seed, int scriptBytes) {
        this.random = new SplittableRandom(seed);
        this.scriptBytes = scriptBytes;
    }

    /**
     * @param seed the same seed gives the same payments
     * @param scriptBytes of a script in the first witness of each, 0 to 252: none when 0
     */
    static List<CoreAnswers.Listed> make(long seed, int count, int scriptBytes) {
        MockPayments payments = new MockPayments(seed, scriptBytes);
        List<CoreAnswers.Listed> made = new ArrayList<>(count);
        while (made.size() < count) {
            made.add(payments.next(made));
        }
        return made;
    }

    private CoreAnswers.Listed next(List<CoreAnswers.Listed> earlier) {
        boolean chained = !earlier.isEmpty() && random.nextInt(CHAINED_ONE_IN) == 0;
        Hash256 parent = chained
                ? earlier.get(random.nextInt(earlier.size())).transaction().txid()
                : Hash256.ofInternal(noise(Hash256.BYTES));
        int parentOutput = chained ? 0 : random.nextInt(4);
        int kind = random.nextInt(100);
        int inputs = kind < 65 ? 1 : kind < 90 ? 2 : 3;
        ByteBuffer witnesses = LittleEndian.bytes(MAX_BYTES);
        byte[] bytes = new byte[MAX_BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        out.putInt(2).put(new byte[] {0, 1, (byte) inputs}); // version, segwit
        for (int i = 0; i < inputs; i++) {
            addWitness(witnesses, i == 0 ? scriptBytes : 0);
            out.put(i == 0 ? parent.toBytes() : noise(Hash256.BYTES)).putInt(i == 0 ? parentOutput : random.nextInt(4));
            out.put((byte) 0).putInt(SEQUENCE);
        }
        int outputs = random.nextInt(100) < 25 ? 1 : 2;
        out.put((byte) outputs);
        for (int i = 0; i < outputs; i++) {
            out.putLong(random.nextLong(1_000, MAX_VALUE));
            out.put(new byte[] {2 + KEY_HASH_BYTES, 0, KEY_HASH_BYTES}).put(noise(KEY_HASH_BYTES));
        }
        out.put(witnesses.flip()).putInt(0);
        TemplateTransaction made = RawTransaction.parse(bytes, 0).inBlock(sha);
        long fee = (made.weight() + 3) / 4 * (1 + random.nextInt(MAX_FEE_RATE));
        return new CoreAnswers.Listed(
                new TemplateTransaction(made.data(), made.txid(), made.wtxid(), fee, made.weight()),
                List.of(parent),
                inputs);
    }

    private void addWitness(ByteBuffer out, int script) {
        byte[] signature = noise(SIGNATURE_BYTES);
        signature[0] = 0x30; // DER sequence
        signature[1] = 0x45;
        signature[SIGNATURE_BYTES - 1] = 1; // SIGHASH_ALL
        byte[] key = noise(KEY_BYTES);
        key[0] = (byte) (2 + (key[0] & 1));
        List<byte[]> stack = script == 0 ? List.of(signature, key) : List.of(signature, key, noise(script));
        out.put((byte) stack.size());
        stack.forEach(item -> out.put((byte) item.length).put(item));
    }

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
