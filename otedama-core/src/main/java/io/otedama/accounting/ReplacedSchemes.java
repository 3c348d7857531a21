package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.payout.ReserveAccount;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Schemes before the one in force that have not paid for all of their shares, oldest first. One thread. */
final class ReplacedSchemes {
    /** Changes of scheme within the shares that are not paid for yet; with one more the oldest leaves. A start allows no more. */
    static final int MAX_KEPT = 8;

    private final List<ReplacedScheme> all = new ArrayList<>();

    void add(ReplacedScheme scheme) {
        all.add(scheme);
        if (all.size() > MAX_KEPT) {
            all.remove(0).close();
        }
    }

    int size() {
        return all.size();
    }

    /** A share that came after all of them. Allocates nothing. */
    void onShare(CreditedShare share) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).onLaterShare(share);
        }
    }

    void onTerms(JobTerms terms, ReserveAccount reserve) {
        all.forEach(scheme -> scheme.book().onTerms(terms, reserve));
        leave(ReplacedScheme::isPaid);
    }

    /**
     * A block is final.
     *
     * @param block null when it was final before
     */
    void onMature(@Nullable UnsettledBlock block) {
        leave(scheme -> block != null && scheme.endsWith(block));
    }

    private void leave(Predicate<ReplacedScheme> isOver) {
        all.stream().filter(isOver).forEach(ReplacedScheme::close);
        all.removeIf(isOver);
    }

    /** Whether one of them shares a block {@linkplain PplnsScheme#isAmongNamed among those with an address}. */
    boolean areAmongNamed() {
        return all.stream().anyMatch(ReplacedScheme::isAmongNamed);
    }

    /** Whether an orphan's round counts for the next block. */
    boolean haveRounds() {
        return all.stream().anyMatch(scheme -> scheme.book().isRoundBased());
    }

    /**
     * First share that is still to be paid for, 0 when there is none.
     *
     * @param newest the first one by the scheme in force, 0 when there is none
     */
    long firstShare(long newest) {
        return LongStream.concat(
                        LongStream.of(newest),
                        all.stream().mapToLong(scheme -> scheme.book().firstShare()))
                .filter(first -> first != 0)
                .min()
                .orElse(0);
    }

    /** Oldest first. */
    void forEach(Consumer<ReplacedScheme> action) {
        all.forEach(action);
    }

    /**
     * The pool's fee out of every account's part, where the engine does not take it from the block.
     *
     * @param shareFee basis points
     * @param donation basis points that the engine does take
     */
    static BlockWeights takeFee(BlockWeights weights, int shareFee, int donation) {
        if (shareFee == 0) {
            return weights;
        }
        BigInteger fee = BigInteger.valueOf(shareFee);
        BigInteger rest = BigInteger.valueOf(Math.max(1, PayoutTerms.ALL_BASIS_POINTS - donation));
        TreeMap<Integer, BigInteger> after = new TreeMap<>();
        weights.byAccount().forEach((account, weight) -> {
            BigInteger kept = weight.multiply(fee).divide(rest);
            after.merge(account, weight.subtract(kept), BigInteger::add);
            after.merge(AccountTable.POOL, kept, BigInteger::add);
        });
        return BlockWeights.of(after, weights.retained());
    }

    long retainFrom() {
        return all.stream()
                .mapToLong(scheme -> scheme.book().retainFrom())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    void close() {
        all.forEach(ReplacedScheme::close);
    }

    void write(StateWriter out) {
        out.putAll(all, scheme -> scheme.write(out));
    }

    void read(StateReader in, SchemeInstance.Opener opener) {
        all.addAll(in.getList(() -> ReplacedScheme.read(in, opener)));
    }
}
