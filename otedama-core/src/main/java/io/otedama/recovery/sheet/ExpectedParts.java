package io.otedama.recovery.sheet;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.Reconciliations.Estimate;
import io.otedama.accounting.SheetApproval.Reward;
import io.otedama.block.ChainCoinbase;
import io.otedama.funds.FundsAudit;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.recovery.sheet.Proposal.Expected;
import io.otedama.spi.Owner;
import io.otedama.spi.PaymentOutput;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Estimates what each account has earned of a restore's lost income, on all of its sheets together. */
final class ExpectedParts {
    private final RestoredCoin coin;
    private final MinerScripts miners;

    ExpectedParts(RestoredCoin coin, MinerScripts miners) {
        this.coin = coin;
        this.miners = miners;
    }

    Expected of(LostIncome income) {
        List<Integer> periodEnds = coin.ledger()
                .ask(accounting ->
                        accounting.reconciliations().gap().orElseThrow().periodEnds());
        Expected sum = new Expected(Map.of(), 0);
        int previousEnd = Integer.MIN_VALUE;
        for (int periodEnd : periodEnds) {
            sum = sum.plus(ofPeriod(income, previousEnd, periodEnd));
            previousEnd = periodEnd;
        }
        return sum;
    }

    private Expected ofPeriod(LostIncome income, int previousEnd, int periodEnd) {
        IntPredicate heights = height -> height > previousEnd && height <= periodEnd;
        long receipts = income.allReceipts(heights);
        List<Reward> rewards = income.allRewards(heights);
        long amount = rewards.stream().mapToLong(Reward::amount).reduce(0, Math::addExact);
        boolean coinbasePays = !coin.isMerged()
                && coin.ledger().ask(accounting -> accounting.schemes().direct()) != DirectPayment.NONE;
        return byWeights(receipts, true, periodEnd)
                .plus(
                        coinbasePays
                                ? leftOutOfCoinbases(rewards, amount, periodEnd)
                                : byWeights(amount, false, periodEnd));
    }

    private Expected byWeights(long amount, boolean isUpstream, int periodEnd) {
        Estimate estimate = estimate(amount, isUpstream, periodEnd);
        return new Expected(estimate.parts(), amount - estimate.fee() - Proposal.sum(estimate.parts()));
    }

    private Estimate estimate(long amount, boolean isUpstream, int periodEnd) {
        return coin.ledger().ask(accounting -> accounting.reconciliations().estimate(amount, isUpstream, periodEnd));
    }

    /**
     * A coinbase that pays miners gives the pool its fee on the whole reward, and the parts of those whom it leaves out.
     *
     * @param received the sum of the pool's outputs
     */
    private Expected leftOutOfCoinbases(List<Reward> rewards, long received, int periodEnd) {
        Map<ByteBuffer, List<String>> namesByScript =
                coin.ledger().ask(accounting -> accounting.payoutScripts().list()).stream()
                        .collect(Collectors.groupingBy(
                                owner -> ByteBuffer.wrap(owner.script()),
                                Collectors.mapping(Owner::account, Collectors.toList())));
        long total = 0;
        long unreadable = 0;
        Map<String, Long> valueOfPayingBlocks = new HashMap<>();
        for (Reward reward : rewards) {
            Optional<List<PaymentOutput>> outputs = outputsOf(reward);
            if (outputs.isEmpty()) {
                unreadable += reward.amount();
                continue;
            }
            long value = outputs.get().stream().mapToLong(PaymentOutput::amount).sum();
            total = Math.addExact(total, value);
            outputs.get().stream()
                    .flatMap(output -> Stream.concat(
                            miners.accounts(output).stream().map(miners::name),
                            namesByScript.getOrDefault(ByteBuffer.wrap(output.script()), List.of()).stream()))
                    .distinct()
                    .forEach(payee -> valueOfPayingBlocks.merge(payee, value, Math::addExact));
        }
        Estimate estimate = estimate(total, false, periodEnd);
        SortedMap<String, Long> unpaid = new TreeMap<>();
        for (Map.Entry<String, Long> part : estimate.parts().entrySet()) {
            long leftOut = total - valueOfPayingBlocks.getOrDefault(part.getKey(), 0L);
            unpaid.put(part.getKey(), scale(part.getValue(), leftOut, total));
        }
        unpaid.values().removeIf(part -> part == 0);
        long afterFee = Math.max(0, received - unreadable - estimate.fee());
        return unpaid.isEmpty()
                ? new Expected(Map.of(), afterFee + unreadable)
                : new Expected(Proposal.divide(afterFee, unpaid), unreadable);
    }

    /** Returns nothing if the nodes have pruned the block. */
    private Optional<List<PaymentOutput>> outputsOf(Reward reward) {
        return Optional.ofNullable(coin.funds())
                .map(FundsAudit::coin)
                .flatMap(audited -> audited.nodes().block(reward.block()))
                .flatMap(block -> ChainCoinbase.of(reward.block(), reward.height(), block, anyBootNumber -> true))
                .map(ChainCoinbase::outputs);
    }

    private static long scale(long amount, long numerator, long denominator) {
        return BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(numerator))
                .divide(BigInteger.valueOf(denominator))
                .longValueExact();
    }
}
