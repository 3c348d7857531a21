package io.otedama.accounting;

import io.otedama.internal.Apportionment;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.FeeListener;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutTerms;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * Attributes the pool's fee on one reward to the miners who paid it. The reward is divided a second time without any fee,
 * and each miner's fee is the difference between the two parts. The fees therefore add up to what the pool was credited,
 * except for its fee on a part that no miner earned. Not thread-safe.
 */
final class RewardFees {
    private final AccountTable accounts;
    private final Map<Integer, Part> byMiner = new TreeMap<>();

    private static final class Part {
        private long net;
        private long fee;
        private boolean isCharged;
    }

    private RewardFees(AccountTable accounts) {
        this.accounts = accounts;
    }

    static RewardFees ofReceipt(
            ReceiptShares shares, BlockWeights weights, PayoutTerms terms, OwnFees ownFees, AccountTable accounts) {
        RewardFees fees = new RewardFees(accounts);
        fees.add(
                AccountAmounts.divide(
                        shares.receipt().amount() - shares.donation(), weights, AccountAmounts.NONE, accounts),
                shares.parts(),
                account -> Objects.requireNonNullElse(ownFees.of(account), terms.feeBasisPoints()) > 0);
        fees.add(accounts.find(terms.donationAccount()), shares.donation(), 0, false);
        return fees;
    }

    /** @param weights those by which the block was divided, without the pool's fee */
    static RewardFees ofBlock(UnsettledBlock block, BlockWeights weights, AccountTable accounts) {
        RewardFees fees = new RewardFees(accounts);
        // Old releases stored the combined weights of a per-share scheme and a replaced one only after the fee.
        boolean hasNetWeights = block.weighing.isScaled()
                && block.terms.feeBasisPoints() == 0
                && weights.weight(AccountTable.POOL).signum() > 0;
        if (block.terms.toReserve() || hasNetWeights) {
            return fees;
        }
        long fee = PayoutTerms.part(block.value, block.terms.feeBasisPoints());
        long donation = PayoutTerms.part(block.value, block.terms.donationBasisPoints());
        AccountAmounts direct = block.shares.direct();
        long owed = Math.max(0, block.value - fee - donation - direct.total());
        long feeOnOwed = fees.addDirect(direct, owed, fee);
        int poolFee = block.rates().poolFee();
        fees.add(
                AccountAmounts.divide(owed + feeOnOwed, weights, direct, accounts),
                block.shares.owed().plus(block.terms.donationAccount(), -donation),
                account -> (block.ownFees.contains(account) ? block.ownFees.get(account) : poolFee) > 0);
        fees.add(block.terms.donationAccount(), donation, 0, false);
        return fees;
    }

    /** Charges the coinbase's payees their proportion of the pool's fee, and returns the rest of that fee. */
    private long addDirect(AccountAmounts direct, long owed, long fee) {
        int[] payees = direct.accounts().toArray();
        long[] amounts = LongStream.concat(direct.accounts().mapToLong(direct::get), LongStream.of(owed))
                .toArray();
        if (direct.total() + owed == 0) {
            amounts[0] = 1; // The fee takes everything: from a solo block's finder, or else from the weighed accounts.
        }
        long[] parts = Apportionment.divide(fee, amounts);
        for (int i = 0; i < payees.length; i++) {
            add(payees[i], direct.get(payees[i]), parts[i], fee > 0);
        }
        return parts[payees.length];
    }

    private void add(AccountAmounts gross, AccountAmounts net, IntPredicate isCharged) {
        gross.forEach((account, amount) ->
                add(account, net.get(account), amount - net.get(account), amount > 0 && isCharged.test(account)));
    }

    private void add(int account, long net, long fee, boolean isCharged) {
        if (accounts.isMiner(account) && (net != 0 || fee != 0 || isCharged)) {
            Part part = byMiner.computeIfAbsent(account, key -> new Part());
            part.net += net;
            part.fee += fee;
            part.isCharged |= isCharged;
        }
    }

    void reportTo(FeeListener listener) {
        evenOutRounding();
        byMiner.forEach((account, part) -> listener.onReward(account, part.net, part.fee));
    }

    /**
     * The two divisions round differently, which can leave a negative fee, or a fee for a miner who pays none. This moves
     * such units to the miners who do pay, and adds at most one to each.
     */
    private void evenOutRounding() {
        List<Part> charged =
                byMiner.values().stream().filter(part -> part.isCharged).toList();
        long spare = 0;
        for (Part part : byMiner.values()) {
            spare += Math.min(0, part.fee);
            part.fee = Math.max(0, part.fee);
        }
        for (Part part : byMiner.values()) {
            long moved = part.isCharged ? 0 : Math.min(part.fee, charged.size() - spare);
            part.fee -= moved;
            spare += moved;
        }
        while (spare != 0) {
            int unit = Long.signum(spare);
            List<Part> takers = charged.stream()
                    .filter(part -> part.fee + unit >= 0)
                    .limit(Math.abs(spare))
                    .toList();
            if (takers.isEmpty()) {
                return; // The unit came from one of the pool's own accounts.
            }
            takers.forEach(part -> part.fee += unit);
            spare -= (long) unit * takers.size();
        }
    }
}
