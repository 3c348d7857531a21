package io.otedama.accounting;

import io.otedama.accounting.RestoreOffsets.SharedReward;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.traits.FamilyTraits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The rewards that the wallet received for blocks of this pool which the ledger lacks, usually because a backup was
 * restored. Each stays in {@code pool:unassigned} until the operator shares it or writes it off. Not thread-safe.
 *
 * <p>The block may still be recorded later, for example when a regional server returns. It is then credited as usual and
 * the recovered reward is withdrawn, so that the money is in the ledger once. If the reward was shared meanwhile, that is
 * taken back from the balances, and the pool bears what was already paid.
 */
public final class RecoveredRewards {
    /**
     * A recovered reward.
     *
     * @param amount what the pool's address received, in base units
     * @param credits who received it; empty while it is unassigned
     * @param recoveredMillis when it was booked to {@code pool:unassigned}; 0 under rules that do not keep that
     */
    public record Reward(Hash256 block, int height, long amount, AccountAmounts credits, long recoveredMillis) {
        public boolean isUnassigned() {
            return credits.isEmpty();
        }
    }

    private final LedgerState state;
    private final Map<Hash256, Reward> byBlock = new LinkedHashMap<>();
    private int checkedHeight;

    RecoveredRewards(LedgerState state) {
        this.state = state;
    }

    /** Returns false, and changes nothing, if the ledger already has the block or its reward. */
    boolean onRecovered(FundsRecord record) {
        if (isKnown(record.block())) {
            return false;
        }
        Reward reward = new Reward(
                record.block(),
                record.height(),
                sum(record.amounts()),
                AccountAmounts.NONE,
                state.rules.datesRecoveries() ? record.epochMillis() : 0);
        byBlock.put(reward.block, reward);
        state.ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, -reward.amount);
        postUnassigned(reward.amount);
        state.reconciliations.gap().ifPresent(gap -> gap.onRewardRecovered(reward.height));
        return true;
    }

    /** Returns false, and changes nothing, unless that amount is unassigned. A block that returns can be recovered again. */
    boolean onOrphaned(FundsRecord record) {
        Reward reward = byBlock.get(record.block());
        if (reward == null || !reward.isUnassigned() || reward.amount != sum(record.amounts())) {
            return false;
        }
        byBlock.remove(reward.block);
        postUnassigned(-reward.amount);
        state.ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, reward.amount);
        return true;
    }

    /** Returns false, and changes nothing, if the reward is not unassigned or the scheme cannot share it. */
    boolean onSharedByScheme(FundsRecord record) {
        Reward reward = byBlock.get(record.block());
        PayoutTerms terms = state.schemes.terms();
        RewardDivision division = reward != null && reward.isUnassigned()
                ? divide(reward.amount, record.subsidy()).orElse(null)
                : null;
        if (reward == null || terms == null || division == null) {
            return false;
        }
        AccountAmounts credits = division.parts()
                .plus(AccountTable.POOL, division.fee())
                .plus(
                        terms.donationAccount().isEmpty()
                                ? AccountTable.ROUNDING
                                : state.accounts.acquire(terms.donationAccount()),
                        division.donation());
        distribute(reward, credits);

        Map<Integer, Long> ofMiners = new HashMap<>();
        credits.forEach(ofMiners::put);
        ofMiners.keySet().removeIf(account -> !state.accounts.isMiner(account));
        state.restoreOffsets.onReward(new SharedReward(ofMiners, record.height()), record.epochMillis());
        return true;
    }

    /** Returns false, and changes nothing, if the reward is not unassigned or is less than the listed amounts. */
    boolean onSharedByList(FundsRecord record) {
        Reward reward = byBlock.get(record.block());
        Map<String, Long> listed = record.amounts();
        if (reward == null || !reward.isUnassigned() || sum(listed) > reward.amount) {
            return false;
        }
        Map<Integer, Long> credits = new TreeMap<>(Map.of(AccountTable.POOL, reward.amount - sum(listed)));
        listed.forEach((name, amount) -> credits.merge(state.accounts.acquire(name), amount, Math::addExact));
        distribute(reward, AccountAmounts.of(credits));
        state.restoreOffsets.onListedReward(listed, record.height());
        return true;
    }

    /** Returns whether a sheet's reward is unassigned, or not in the ledger at all. */
    boolean canShare(SheetApproval.Reward listed) {
        Reward reward = byBlock.get(listed.block());
        return reward == null ? !isKnown(listed.block()) : reward.isUnassigned() && reward.amount == listed.amount();
    }

    /**
     * Debits a reward whose credits are a sheet's lines. If its block is recorded later, {@code pool:fee} bears its
     * withdrawal until the next sheet is approved.
     */
    void onSharedBySheet(SheetApproval.Reward listed) {
        int source =
                byBlock.containsKey(listed.block()) ? state.accounts.find(AccountTable.UNASSIGNED) : AccountTable.CHAIN;
        state.ledger.post(PostingCause.LOST_INCOME, source, Bucket.PAYABLE, -listed.amount());
        AccountAmounts credits = AccountAmounts.NONE.plus(AccountTable.POOL, listed.amount());
        byBlock.put(listed.block(), new Reward(listed.block(), listed.height(), listed.amount(), credits, 0));
    }

    /** Dates the rewards that an earlier release has recovered by the upgrade, which is the latest that they can be. */
    void onBoot(long epochMillis) {
        if (state.rules.datesRecoveries()) {
            byBlock.replaceAll((block, reward) -> reward.isUnassigned() && reward.recoveredMillis == 0
                    ? new Reward(block, reward.height, reward.amount, reward.credits, epochMillis)
                    : reward);
        }
    }

    private void distribute(Reward reward, AccountAmounts credits) {
        postUnassigned(-reward.amount);
        credits.forEach((account, amount) -> state.ledger.post(account, Bucket.PAYABLE, amount));
        byBlock.put(
                reward.block, new Reward(reward.block, reward.height, reward.amount, credits, reward.recoveredMillis));
    }

    /** Withdraws the recovered reward of a block that is recorded after all. Call after the record's own postings. */
    void onBlock(BlockRecord block) {
        Reward reward = byBlock.get(block.hash());
        if (reward == null) {
            return;
        }
        if (reward.isUnassigned()) {
            takeBack(state.accounts.acquire(AccountTable.UNASSIGNED), reward.amount);
            byBlock.remove(reward.block);
        } else if (block.status() == BlockRecord.Status.MATURE) { // Only now are the block's own credits payable.
            reward.credits.forEach(this::takeBack);
            byBlock.remove(reward.block);
            state.reconciliations.onRewardWithdrawn(reward.block);
        }
    }

    private void takeBack(int account, long amount) {
        int owner = state.ledger.owner(account);
        long unpaid = owner < AccountTable.FIRST_MINER
                ? amount
                : Math.min(amount, state.ledger.balance(owner, Bucket.PAYABLE));
        state.ledger.post(PostingCause.OVERPAYMENT, owner, Bucket.PAYABLE, -unpaid);
        state.ledger.post(PostingCause.OVERPAYMENT, AccountTable.POOL, Bucket.PAYABLE, unpaid - amount);
        state.ledger.post(PostingCause.OVERPAYMENT, AccountTable.CHAIN, Bucket.PAYABLE, amount);
        state.transfers.onDebit(owner);
    }

    void onChecked(int height) {
        checkedHeight = height;
    }

    private void postUnassigned(long amount) {
        state.ledger.post(state.accounts.acquire(AccountTable.UNASSIGNED), Bucket.PAYABLE, amount);
    }

    private static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().reduce(0L, Math::addExact);
    }

    /**
     * Divides an amount as the current scheme would divide a block found now. That is impossible if no miner has work
     * that counts, or if coinbases pay miners directly: the pool's output then belongs only to those whom they left out.
     */
    private Optional<RewardDivision> divide(long amount, long subsidy) {
        PayoutTerms terms = state.schemes.terms();
        if (terms == null || state.schemes.direct() != DirectPayment.NONE) {
            return Optional.empty();
        }
        if (terms.bearsRisk()) {
            Optional<RewardDivision> shared =
                    state.schemes.isHybrid() ? byWeights(amount, subsidy, terms) : Optional.empty();
            return shared.or(() -> Optional.of(RewardDivision.toReserve(amount, terms)));
        }
        return byWeights(amount, subsidy, terms);
    }

    private Optional<RewardDivision> byWeights(long amount, long subsidy, PayoutTerms terms) {
        BlockWeights weights = state.reconciliations.schemes().recoveryWeights(BlockValue.of(amount, subsidy));
        RewardDivision divided = RewardDivision.of(amount, weights, terms, state.ownFees, state.accounts);
        return Optional.of(state.schemes.isHybrid() ? divided.withoutFeeOnReserve(amount, weights, terms) : divided)
                .filter(division -> division.parts().accounts().anyMatch(state.accounts::isMiner));
    }

    /** Returns the subsidy to journal when the scheme shares a reward; 0 if it is unknown, or the rules do not record it. */
    public long subsidyOf(Reward reward, Network chain) {
        if (!state.rules.tracksBlockValues()) {
            return 0;
        }
        return chain.hasSubsidyRule()
                ? chain.subsidy(reward.height)
                : state.schemes.rewards().newestSubsidy();
    }

    /**
     * Returns what each account would receive if the scheme shared this amount now; empty if it cannot.
     *
     * @param subsidy see {@link #subsidyOf}
     */
    public Optional<Map<String, Long>> preview(long amount, long subsidy) {
        PayoutTerms terms = state.schemes.terms();
        String donee = terms == null || terms.donationAccount().isEmpty()
                ? state.accounts.name(AccountTable.ROUNDING)
                : terms.donationAccount();
        return divide(amount, subsidy).map(division -> {
            Map<String, Long> credits = new TreeMap<>(Map.of(donee, division.donation()));
            division.parts()
                    .plus(AccountTable.POOL, division.fee())
                    .forEach((account, part) -> credits.merge(state.accounts.name(account), part, Math::addExact));
            credits.values().removeIf(credit -> credit == 0);
            return credits;
        });
    }

    /** Returns the chain height from which a wallet can spend the reward of the block at this height. */
    public static int spendableHeight(int height, Network chain) {
        return height + FamilyTraits.of(chain).walletMaturity() - 1;
    }

    /** Returns how much of these rewards would be offset if the scheme shared them now. */
    public long alreadyPaidByScheme(List<Reward> rewards, Network chain, ToIntFunction<Reward> spendableHeight) {
        return state.restoreOffsets.alreadyPaid(rewards.stream()
                .map(reward -> new SharedReward(previewMiners(reward, chain), spendableHeight.applyAsInt(reward)))
                .toList());
    }

    private Map<Integer, Long> previewMiners(Reward reward, Network chain) {
        Map<Integer, Long> credits = new HashMap<>();
        preview(reward.amount, subsidyOf(reward, chain))
                .orElse(Map.of())
                .forEach((name, credit) -> credits.put(state.accounts.find(name), credit));
        credits.keySet().removeIf(account -> !state.accounts.isMiner(account));
        return credits;
    }

    /** Returns how much of a list's amounts would be offset. */
    public long alreadyPaidByList(Map<String, Long> listed, int spendableHeight) {
        return state.restoreOffsets.alreadyPaidByList(listed, spendableHeight);
    }

    /** Returns whether the ledger has this block, in any status, or its recovered reward. */
    public boolean isKnown(Hash256 block) {
        return state.blocks.find(block) != null || byBlock.containsKey(block);
    }

    boolean isShared(Hash256 block) {
        Reward reward = byBlock.get(block);
        return reward != null && !reward.isUnassigned();
    }

    /** Returns all recovered rewards, in the order in which they were booked. */
    public List<Reward> list() {
        return List.copyOf(byBlock.values());
    }

    /** Returns the part of {@code pool:unassigned} that these rewards make up, in base units. */
    public long unassigned() {
        return byBlock.values().stream()
                .filter(Reward::isUnassigned)
                .mapToLong(Reward::amount)
                .sum();
    }

    /** Returns the height up to which the wallet's rewards are known to be in the ledger; 0 if none are. */
    public int checkedHeight() {
        return checkedHeight;
    }

    void write(StateWriter out) {
        out.putInt(checkedHeight);
        out.putAll(byBlock.values(), reward -> {
            reward.credits.write(out.putHash(reward.block).putInt(reward.height).putLong(reward.amount));
            if (state.rules.datesRecoveries()) {
                out.putLong(reward.recoveredMillis);
            }
        });
    }

    void read(StateReader in) {
        checkedHeight = in.getInt();
        in.getList(() -> new Reward(
                        in.getHash(),
                        in.getInt(),
                        in.getLong(),
                        AccountAmounts.read(in),
                        state.rules.datesRecoveries() ? in.getLong() : 0))
                .forEach(reward -> byBlock.put(reward.block, reward));
    }
}
