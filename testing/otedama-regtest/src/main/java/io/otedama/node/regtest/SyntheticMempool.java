package io.otedama.node.regtest;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The transactions that an {@link UncheckedChain} selects for its next block. The block is always full, so a new transaction
 * takes a place by its fee rate, which is a random one here, and pushes out the last. Not thread-safe.
 */
final class SyntheticMempool {
    private final SplittableRandom random;
    private final SyntheticPayments payments;
    private final List<MempoolEntry> selected = new ArrayList<>();
    private long sequence;

    /** @param seed the same seed gives the same transactions */
    SyntheticMempool(long seed, int size, int scriptBytes) {
        this.random = new SplittableRandom(seed);
        this.payments = new SyntheticPayments(random, scriptBytes);
        while (selected.size() < size) {
            selected.add(payments.next(selected));
        }
    }

    void admit(int count) {
        for (int i = 0; i < count && !selected.isEmpty(); i++) {
            int position = random.nextInt(selected.size());
            selected.add(position, payments.next(selected.subList(0, position)));
            selected.remove(selected.size() - 1);
            sequence++;
        }
    }

    /** Returns the transactions in block order, in which a parent precedes its children. */
    List<MempoolEntry> selected() {
        return List.copyOf(selected);
    }

    /** Returns a number that changes whenever the selection does. */
    long sequence() {
        return sequence;
    }
}
