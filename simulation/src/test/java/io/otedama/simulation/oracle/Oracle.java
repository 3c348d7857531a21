package io.otedama.simulation.oracle;

import io.otedama.simulation.oracle.Terms.Scheme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Computes what each miner has earned, from the shares that the pool acknowledged and from the chains. It follows the
 * manual, never reads the pool's ledger, and shares no code with the pool.
 */
public final class Oracle {
    /** The pool carries fractions of a base unit from share to share, and drops them when the terms change. */
    private static final long ROUNDING_PER_SHARE = 1;

    private final ObservedChain primary;
    private final Map<ObservedChain, CoinEarnings> coins = new LinkedHashMap<>();
    private final List<UpstreamEarnings> upstreams = new ArrayList<>();
    private final List<Share> allShares = new ArrayList<>();
    private final List<Terms> allTerms = new ArrayList<>();
    private final Map<String, Long> gifts = new HashMap<>();
    private Share newest;
    private Share newestAtTip;

    public Oracle(ObservedChain primary) {
        this.primary = primary;
        coins.put(primary, new CoinEarnings(primary, primary.blockWork(), UnaryOperator.identity(), miner -> true));
    }

    public void addMergedCoin(ObservedChain chain, Predicate<String> hasAddress) {
        coins.put(chain, new CoinEarnings(chain, primary.blockWork(), Terms::forMergedCoin, hasAddress));
    }

    public UpstreamEarnings addUpstream() {
        UpstreamEarnings earnings = new UpstreamEarnings();
        upstreams.add(earnings);
        return earnings;
    }

    /** Sets the terms of the shares that follow. */
    public void setTerms(Terms terms) {
        allTerms.add(terms);
    }

    public Terms terms() {
        return allTerms.get(allTerms.size() - 1);
    }

    /** Notes that the primary chain has a new tip, so that every job from now on knows the shares so far. */
    public void newTip() {
        newestAtTip = newest;
        coins.values().forEach(CoinEarnings::observeChain);
    }

    /** Notes that the pool has had the time to deal with every lost block of a chain, and must pay no more of them. */
    public void closeLosses(ObservedChain chain) {
        coins.get(chain).closeLosses();
    }

    /** Records an acknowledged share for the pool's own chain. */
    public void share(String miner, long work) {
        newest = new Share(miner, work, terms(), newest);
        allShares.add(newest);
    }

    /** Records that the last share solved a block. */
    public void found(ObservedChain chain, String block) {
        coins.get(chain).found(block, newest, newestAtTip);
    }

    /** Records money that the operator has decided to give to somebody, in the primary coin. */
    public void gift(String miner, long amount) {
        gifts.merge(miner, amount, Long::sum);
    }

    /** Returns an action that makes the oracle forget what happens from now on, as the restore of a backup does. */
    public Runnable backup() {
        Share newestInBackup = newest;
        List<Runnable> rollbacks = new ArrayList<>();
        for (CoinEarnings coin : coins.values()) {
            int blocks = coin.blockCount();
            rollbacks.add(() -> coin.forgetAfter(blocks));
        }
        for (UpstreamEarnings upstream : upstreams) {
            int shares = upstream.shareCount();
            rollbacks.add(() -> upstream.forgetAfter(shares));
        }
        return () -> {
            newest = newestInBackup;
            newestAtTip = newestInBackup;
            rollbacks.forEach(Runnable::run);
        };
    }

    /** Returns all that a miner has earned in one coin. */
    public Bounds earned(ObservedChain chain, String miner) {
        Bounds earned = earnedByMining(chain, miner);
        if (chain.equals(primary)) {
            Comparator<Terms> byFee = Comparator.comparingInt(Terms::feeBasisPoints);
            Terms lowestFee = allTerms.stream().min(byFee).orElseThrow();
            Terms highestFee = allTerms.stream().max(byFee).orElseThrow();
            for (UpstreamEarnings upstream : upstreams) {
                earned = earned.plus(upstream.earned(miner, lowestFee, highestFee));
            }
            earned = earned.plus(Bounds.exactly(gifts.getOrDefault(miner, 0L)));
        }
        return earned;
    }

    /** Like {@link #earned}, without the income that waits for somebody else's decision or transaction. */
    public Bounds earnedByMining(ObservedChain chain, String miner) {
        Bounds blocks = coins.get(chain).earned(miner);
        return chain.equals(primary) ? blocks.plus(earnedPerShare(miner)) : blocks;
    }

    /** Shares that a restore has lost may have been paid before it. */
    private Bounds earnedPerShare(String miner) {
        if (allTerms.stream().noneMatch(terms -> terms.scheme() == Scheme.PPS)) {
            return Bounds.ZERO;
        }
        Stream<Share> kept = newest == null ? Stream.empty() : newest.history();
        return new Bounds(
                price(kept, miner, -ROUNDING_PER_SHARE), price(allShares.stream(), miner, ROUNDING_PER_SHARE));
    }

    private long price(Stream<Share> shares, String miner, long rounding) {
        return shares.filter(share -> share.terms.scheme() == Scheme.PPS && share.miner.equals(miner))
                .mapToLong(
                        share -> share.terms.afterFee(primary.subsidy()) * share.work / primary.blockWork() + rounding)
                .sum();
    }
}
