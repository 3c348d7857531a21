package io.otedama.simulation.oracle;

import java.util.ArrayList;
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
    private final List<Fees> allFees = new ArrayList<>();
    private final Map<String, Bounds> gifts = new HashMap<>();
    private Share newest;
    private Share newestAtTip;

    public Oracle(ObservedChain primary) {
        this.primary = primary;
        addCoin(primary, UnaryOperator.identity(), miner -> true);
    }

    /** @param hasAddress whether a miner gives an address of this coin. A named account earns it without one */
    public void addMergedCoin(ObservedChain chain, Predicate<String> hasAddress) {
        addCoin(chain, Terms::forMergedCoin, hasAddress);
    }

    private void addCoin(ObservedChain chain, UnaryOperator<Terms> termsOnCoin, Predicate<String> hasAddress) {
        Destinations destinations = new Destinations(chain, miner -> earned(chain, miner));
        coins.put(
                chain,
                new CoinEarnings(
                        chain, destinations, primary.blockWork(), termsOnCoin, hasAddress.or(destinations::isNamed)));
    }

    public Destinations destinations(ObservedChain chain) {
        return coins.get(chain).destinations();
    }

    public UpstreamEarnings addUpstream() {
        UpstreamEarnings earnings = new UpstreamEarnings(allFees);
        upstreams.add(earnings);
        return earnings;
    }

    /** Sets the terms of the shares that follow. */
    public void setTerms(Terms terms) {
        allTerms.add(terms);
        allFees.add(new Fees(terms.feeBasisPoints(), allFees.isEmpty() ? Map.of() : fees().own()));
    }

    /** Sets a miner's own fee for the shares that follow, or with null returns it to the pool's. */
    public void setOwnFee(String miner, Integer basisPoints) {
        Map<String, Integer> own = new HashMap<>(fees().own());
        own.compute(miner, (name, before) -> basisPoints);
        if (!own.equals(fees().own())) {
            allFees.add(new Fees(fees().pool(), own));
            coins.values().forEach(coin -> coin.onOwnFees(own));
        }
    }

    private Fees fees() {
        return allFees.get(allFees.size() - 1);
    }

    public Terms terms() {
        return allTerms.get(allTerms.size() - 1);
    }

    /**
     * Notes that the primary chain has a new tip, so that every job from now on knows the shares so far.
     *
     * @param isReachable whether the pool can reach a chain's node, without which it sees no block mature
     */
    public void newTip(Predicate<ObservedChain> isReachable) {
        newestAtTip = newest;
        coins.forEach((chain, coin) -> {
            coin.observeLoss();
            if (isReachable.test(chain)) {
                coin.observeMaturity();
            }
        });
    }

    /** Notes that the pool has had the time to deal with every lost block of a chain, and must pay no more of them. */
    public void closeLosses(ObservedChain chain) {
        coins.get(chain).closeLosses();
    }

    /** Records an acknowledged share for the pool's own chain, with the transaction fees of its job. */
    public void share(String miner, long work, long jobFees) {
        newest = new Share(miner, work, jobFees, terms(), fees(), newest);
        allShares.add(newest);
    }

    /** Records that the last share solved a block. */
    public void found(ObservedChain chain, String block) {
        coins.get(chain).found(block, newest, newestAtTip);
    }

    /** Records money that the operator has decided to give to somebody, in the primary coin. */
    public void gift(String miner, long amount) {
        gift(miner, Bounds.exactly(amount));
    }

    /** Changes the two bounds of somebody's gifts separately, for one that the pool may or may not have recorded. */
    public void gift(String miner, Bounds change) {
        gifts.merge(miner, change, Bounds::plus);
    }

    /** Returns an action that makes the oracle forget what happens from now on, as the restore of a backup does. */
    public Runnable backup() {
        Share newestInBackup = newest;
        Map<String, Integer> ownFeesInBackup = fees().own();
        List<Runnable> rollbacks = new ArrayList<>();
        for (CoinEarnings coin : coins.values()) {
            int blocks = coin.blockCount();
            rollbacks.add(() -> coin.forgetAfter(blocks));
        }
        for (UpstreamEarnings upstream : upstreams) {
            int shares = upstream.shareCount();
            rollbacks.add(() -> upstream.forgetAfter(shares));
        }
        coins.values().forEach(coin -> rollbacks.add(coin.destinations().backup()));
        return () -> {
            newest = newestInBackup;
            newestAtTip = newestInBackup;
            allFees.add(new Fees(fees().pool(), ownFeesInBackup));
            rollbacks.forEach(Runnable::run);
        };
    }

    /** Returns all that a miner has earned in one coin. */
    public Bounds earned(ObservedChain chain, String miner) {
        Bounds earned = earnedByMining(chain, miner);
        if (chain.equals(primary)) {

            for (UpstreamEarnings upstream : upstreams) {
                earned = earned.plus(upstream.earned(miner));
            }
            earned = earned.plus(gifts.getOrDefault(miner, Bounds.ZERO));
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
        if (allTerms.stream().noneMatch(Terms::paysPerShare)) {
            return Bounds.ZERO;
        }
        Stream<Share> kept = newest == null ? Stream.empty() : newest.history();
        return new Bounds(
                price(kept, miner, -ROUNDING_PER_SHARE), price(allShares.stream(), miner, ROUNDING_PER_SHARE));
    }

    private long price(Stream<Share> shares, String miner, long rounding) {
        return shares.filter(share -> share.terms.paysPerShare() && share.miner.equals(miner))
                .mapToLong(share -> price(share) + rounding)
                .sum();
    }

    private long price(Share share) {
        long blockValue = primary.subsidy() + share.terms.paidFees(primary.subsidy(), share.jobFees);
        return share.fees.afterFee(share.miner, blockValue) * share.work / primary.blockWork();
    }
}
