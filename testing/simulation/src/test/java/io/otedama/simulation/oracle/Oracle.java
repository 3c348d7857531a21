package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes what each miner has earned, from the shares that the pool acknowledged and from the chains. It follows the
 * manual, never reads the pool's ledger, and shares no code with the pool.
 */
public final class Oracle implements ShareLog {
    /** The pool carries fractions of a base unit from share to share, and drops them when the terms change. */
    private static final long ROUNDING_PER_SHARE = 1;

    private final ObservedChain primary;
    private final Map<ObservedChain, CoinEarnings> coins = new LinkedHashMap<>();
    private final List<UpstreamEarnings> upstreams = new ArrayList<>();
    private final List<RegionalShares> regions = new ArrayList<>();

    /** The bookings of each share. A restored pool books a regional share again, and must pay for it only once. */
    private final List<List<Share>> allShares = new ArrayList<>();

    private final List<Terms> allTerms = new ArrayList<>();
    private final List<Fees> allFees = new ArrayList<>();
    private final Map<String, Bounds> gifts = new HashMap<>();
    private Share newest;
    private Share newestAtTip;

    /** The shares of the main pool's own miners, which nobody sends again after a restore. */
    private final List<Share> ownShares = new ArrayList<>();

    /** The bookings that a restore has lost, and whose credits the parts of an approved sheet have replaced. */
    private final Set<Share> replacedShares = new HashSet<>();

    /** Caches {@link #earnedPerShare}, which one audit asks for many times. */
    private final Map<String, Bounds> perShareTotals = new HashMap<>();

    /** The work per block of each job that may be the main pool's newest. There are two only around a retarget. */
    private Set<Long> poolBlockWork = Set.of();

    public Oracle(ObservedChain primary) {
        this.primary = primary;
        addCoin(primary, false, miner -> true);
    }

    /** @param hasAddress whether a miner gives an address of this coin. A named account earns it without one */
    public void addMergedCoin(ObservedChain chain, Predicate<String> hasAddress) {
        addCoin(chain, true, hasAddress);
    }

    private void addCoin(ObservedChain chain, boolean isMerged, Predicate<String> hasAddress) {
        Destinations destinations = new Destinations(chain, miner -> earned(chain, miner));
        coins.put(chain, new CoinEarnings(chain, destinations, isMerged, hasAddress.or(destinations::isNamed)));
    }

    public Destinations destinations(ObservedChain chain) {
        return coins.get(chain).destinations();
    }

    public UpstreamEarnings addUpstream() {
        UpstreamEarnings earnings = new UpstreamEarnings(allFees);
        upstreams.add(earnings);
        return earnings;
    }

    public RegionalShares addRegion() {
        RegionalShares region = new RegionalShares(this);
        regions.add(region);
        return region;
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
        allowPoolBlockWork(Set.of(primary.blockWork()));
        coins.forEach((chain, coin) -> {
            coin.onNewTip();
            coin.observeLoss();
            if (isReachable.test(chain)) {
                coin.observeMaturity();
            }
        });
    }

    /**
     * Returns whether a regional block has matured before a {@code prop} block that was booked earlier. If that one were
     * orphaned now, its round could not count towards the next block, and the oracle has no other rule.
     */
    public boolean hasOvertakenRound(ObservedChain chain) {
        return coins.get(chain).hasOvertakenRound();
    }

    /** Notes that the pool has had the time to deal with every lost block of a chain, and must pay no more of them. */
    public void closeLosses(ObservedChain chain) {
        coins.get(chain).closeLosses();
    }

    @Override
    public void share(String miner, long work, JobValue job) {
        poolBlockWork = Set.of(job.blockWork());
        ownShares.add(book(miner, work, job, new ArrayList<>(1)));
        allowPoolBlockWork(Set.of(primary.blockWork()));
    }

    private void allowPoolBlockWork(Set<Long> others) {
        poolBlockWork = Stream.concat(poolBlockWork.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Counts a share under the present terms, and adds it to its earlier bookings. */
    Share book(String miner, long work, JobValue job, List<Share> bookings) {
        newest = new Share(miner, work, job, poolBlockWork, terms(), fees(), newest);
        if (bookings.isEmpty()) {
            allShares.add(bookings);
        }
        bookings.add(newest);
        perShareTotals.clear();
        return newest;
    }

    int restoreCount() {
        return coins.get(primary).sheets().restoreCount();
    }

    /** See {@link ApprovedSheets#onRegionalWork}. */
    void onRegionalWork(int restores) {
        coins.values().forEach(coin -> coin.sheets().onRegionalWork(restores));
    }

    CoinEarnings earningsOn(ObservedChain chain) {
        return coins.get(chain);
    }

    @Override
    public void found(ObservedChain chain, String block) {
        coins.get(chain).found(block, newest, newestAtTip, false);
    }

    /** Records money that the operator has decided to give to somebody, in the primary coin. */
    public void gift(String miner, long amount) {
        gift(miner, Bounds.exactly(amount));
    }

    /** Changes the two bounds of somebody's gifts separately, for one that the pool may or may not have recorded. */
    public void gift(String miner, Bounds change) {
        gifts.merge(miner, change, Bounds::plus);
    }

    /** Returns how many blocks the pool has found on all chains. */
    public int blockCount() {
        return coins.values().stream().mapToInt(CoinEarnings::blockCount).sum();
    }

    /** Returns an action that makes the oracle forget what happens from now on, as the restore of a backup does. */
    public Runnable backup() {
        Share newestInBackup = newest;
        Set<Long> blockWorkInBackup = poolBlockWork;
        Map<String, Integer> ownFeesInBackup = fees().own();
        List<Runnable> rollbacks = new ArrayList<>();
        coins.values().forEach(coin -> rollbacks.add(coin.backup(newestInBackup)));
        for (UpstreamEarnings upstream : upstreams) {
            int shares = upstream.shareCount();
            rollbacks.add(() -> upstream.forgetAfter(shares));
        }
        coins.values().forEach(coin -> rollbacks.add(coin.destinations().backup()));
        coins.values().forEach(coin -> rollbacks.add(coin.sheets().backup()));
        regions.forEach(region -> rollbacks.add(region.mainBackup()));
        return () -> {
            newest = newestInBackup;
            perShareTotals.clear();
            newestAtTip = newestInBackup;
            allowPoolBlockWork(blockWorkInBackup);
            allFees.add(new Fees(fees().pool(), ownFeesInBackup));
            rollbacks.forEach(Runnable::run);
        };
    }

    /** Like {@link #backup}, for a restore that loses only seconds and has no sheet. An open sheet keeps its estimate. */
    public Runnable currentBackup() {
        List<Runnable> oldCopies =
                coins.values().stream().map(CoinEarnings::keepOldCopy).toList();
        Runnable rollback = backup();
        return () -> {
            rollback.run();
            oldCopies.forEach(Runnable::run);
        };
    }

    /**
     * Describes a rule of the manual that a sheet's proposal breaks. A later sheet has one rule: it takes back no more
     * than the earlier ones gave. Those of an earlier restore count only once their lost work has arrived.
     *
     * @param deductedFees the most that miners have borne of transaction fees
     */
    public Optional<String> findBreach(ObservedChain chain, Sheet sheet, Set<String> miners, long deductedFees) {
        CoinEarnings coin = coins.get(chain);
        if (!sheet.isFirst()) {
            return miners.stream()
                    .filter(miner -> sheet.row(miner).proposed()
                                    + Math.max(
                                            coin.sheets().latestParts(miner),
                                            coin.sheets().revocableParts(miner))
                            < 0)
                    .findFirst()
                    .map(miner -> "it takes more from " + miner + " than the earlier sheets gave");
        }
        Map<String, Long> mostLost = new HashMap<>();
        miners.forEach(miner -> mostLost.put(miner, mostLost(chain, sheet, miner)));
        return new ProposalRules(
                        sheet,
                        coin.onCoin(terms()),
                        fees(),
                        mostLost,
                        coin.sheets()::revocableParts,
                        estimate(coin, sheet),
                        deductedFees)
                .findBreach();
    }

    /** A restore lowers the least that a miner has earned, except from upstream payments, which must be shared somehow. */
    private long mostLost(ObservedChain chain, Sheet sheet, String miner) {
        Bounds earned = earned(chain, miner);
        long ofReceipts = upstreams.stream()
                .mapToLong(upstream ->
                        upstream.earned(miner, sheet.receipts()::containsKey).least())
                .sum();
        return earned.most() - earned.least() + ofReceipts;
    }

    /** Only an unchanged scheme with a window weighs the backup's shares regardless of what became of its blocks. */
    private Optional<Map<String, Bounds>> estimate(CoinEarnings coin, Sheet sheet) {
        Terms terms = coin.onCoin(terms());
        Share newestRestored = coin.lastOfOldCopy();
        if (newestRestored == null
                || coin.inheritsWeights()
                || !upstreams.isEmpty()
                || !terms.hasWindow()
                || terms.direct()
                || !allTerms.stream().map(coin::onCoin).allMatch(terms::countsLike)) {
            return Optional.empty();
        }
        Set<Long> blockWork = new HashSet<>(newestRestored.poolBlockWork);
        blockWork.add(primary.blockWork());
        Share finder = new Share("", 0, newestRestored.job, blockWork, terms(), fees(), newestRestored);
        return Optional.of(coin.estimate(sheet.income(), finder));
    }

    /** Returns a miner's part of a first sheet, as an operator with perfect records would fill it in. */
    public long lostEarnings(ObservedChain chain, Sheet sheet, String miner) {
        long lost = coins.get(chain).lostEarnings(sheet, miner);
        if (chain.equals(primary)) {
            Set<Share> kept = keptShares().collect(Collectors.toSet());
            lost += ownShares.stream()
                    .filter(share -> !kept.contains(share) && !replacedShares.contains(share))
                    .filter(share -> share.miner.equals(miner))
                    .mapToLong(share -> share.price)
                    .sum();
            for (UpstreamEarnings upstream : upstreams) {
                lost += upstream.partOf(sheet.receipts().keySet(), miner);
            }
        }
        return lost;
    }

    /** Notes that a sheet's parts have replaced all that miners had earned in one coin from what restores have lost. */
    public void onApproved(ObservedChain chain, Sheet sheet) {
        coins.get(chain).onApproved(sheet);
        onLostWork(chain, coins.get(chain).onLostBlocks(sheet));
        if (chain.equals(primary)) {
            allShares.forEach(replacedShares::addAll);
            keptShares().forEach(replacedShares::remove);
            perShareTotals.clear();
            upstreams.forEach(upstream -> upstream.onApproved(sheet.receipts().keySet()));
        }
    }

    /** Notes how many lost blocks the pool has found on each chain while its sheet is open. The manual leaves the moment open. */
    public void onReported(Map<? extends ObservedChain, Integer> lostBlocks) {
        boolean hasChanged = false;
        for (ObservedChain chain : lostBlocks.keySet()) {
            int added = coins.get(chain).onLostBlocks(lostBlocks.get(chain));
            onLostWork(chain, added);
            hasChanged |= added > 0;
        }
        for (CoinEarnings coin : coins.values()) {
            coin.afterReport(hasChanged);
        }
    }

    private void onLostWork(ObservedChain chain, int lostBlocks) {
        if (chain.equals(primary) && lostBlocks > 0) {
            coins.values().forEach(coin -> coin.onLostWork(coins.get(primary).lastOfOldCopy(), lostBlocks));
        }
    }

    private Stream<Share> keptShares() {
        return newest == null ? Stream.empty() : newest.history();
    }

    /**
     * Returns what each miner earned from a mature block that a restore has lost, as an operator with perfect records would
     * list it. It leaves out the miners whom the coinbase has paid itself.
     */
    public Map<String, Long> recover(ObservedChain chain, String block) {
        return coins.get(chain).recover(block);
    }

    /** Returns the best chain's blocks that an old copy lacks, until its sheet is approved or the operator shares them. */
    public Set<String> undividedBlocks(ObservedChain chain) {
        return coins.get(chain).undividedBlocks();
    }

    /** Notes that the operator has credited that list, so that the miners must receive it. */
    public void onRecovered(ObservedChain chain, String block) {
        coins.get(chain).onRecovered(block);
    }

    /** Returns the most that the pool can have paid beyond its new division of the regional blocks that it has booked again. */
    public long costOfDividingAgain(ObservedChain chain) {
        return coins.get(chain).costOfDividingAgain().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns one miner's part of that cost. */
    public long costOfDividingAgain(ObservedChain chain, String miner) {
        return coins.get(chain).costOfDividingAgain().getOrDefault(miner, 0L);
    }

    /**
     * Returns what the pool bears of the rewards that sheets have divided. That is all of one that a reorganisation has removed,
     * and what no later sheet has taken back of one whose block a late regional server has sent. If another restore has lost the
     * sheet, it is only what had been paid, which the next sheet shows as a deficit.
     */
    public long costOfWithdrawnRewards(ObservedChain chain) {
        return coins.get(chain).costOfWithdrawnRewards();
    }

    /** Returns the rewards on the ledger's sheets whose blocks have left the chain. The pool does not track them. */
    public long reorganisedRewardsInLedger(ObservedChain chain) {
        return coins.get(chain).sheets().reorganisedRewards();
    }

    /** Returns the most that one miner has lost because the lists of {@link #recover} round down. */
    public long roundedAwayByRecovery(ObservedChain chain) {
        return coins.get(chain).roundedAwayByRecovery();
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

    /** Returns the most that a miner has earned from the per-share credits that restores have lost. */
    public long lostPerShareCredit(String miner) {
        Bounds earned = earnedPerShare(miner);
        return earned.most() - earned.least();
    }

    /** Shares that a restore has lost may have been paid before it. */
    private Bounds earnedPerShare(String miner) {
        if (allTerms.stream().noneMatch(Terms::paysPerShare)) {
            return Bounds.ZERO;
        }
        if (perShareTotals.isEmpty()) {
            keptShares().forEach(share -> addPerShare(share.miner, price(share, -ROUNDING_PER_SHARE), 0));
            allShares.forEach(bookings -> addPerShare(bookings.get(0).miner, 0, highestPrice(bookings)));
        }
        return perShareTotals.getOrDefault(miner, Bounds.ZERO);
    }

    private void addPerShare(String miner, long least, long most) {
        perShareTotals.merge(miner, new Bounds(least, most), Bounds::plus);
    }

    private long highestPrice(List<Share> bookings) {
        long highest = 0;
        for (Share share : bookings) {
            if (!replacedShares.contains(share)) {
                highest = Math.max(highest, price(share, ROUNDING_PER_SHARE));
            }
        }
        return highest;
    }

    private static long price(Share share, long rounding) {
        return share.terms.paysPerShare() ? Math.max(0, share.price + rounding) : 0;
    }
}
