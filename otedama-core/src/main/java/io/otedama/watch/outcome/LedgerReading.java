package io.otedama.watch.outcome;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.accounting.CoinbaseClaims.RecordedSplit;
import io.otedama.accounting.Customers;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.PendingWeights;
import io.otedama.accounting.UnsettledWork;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.Standing;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.spi.BlockRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of what one coin's ledger owes to miners. Amounts are in base units. Immutable.
 *
 * @param balances the accounts that are owed anything
 * @param open the payments that are not final
 * @param debited what payments since the previous reading have taken from each account
 * @param unpaidWork null if it was not requested
 * @param coinbase the payments in the current job's coinbase; empty if it pays only the pool or the finder
 * @param isPaused whether the operator or the pool has paused payouts
 * @param unassigned what upstream pools have paid that matches no work
 * @param overdueWork the unpaid work at upstream pools whose payment is overdue
 * @param customers the registered accounts, which may be newer than the rest
 */
record LedgerReading(
        long sequence,
        List<Balance> balances,
        List<OpenPayment> open,
        long lastPaymentId,
        Map<Integer, Long> debited,
        boolean hasScheme,
        @Nullable UnpaidWork unpaidWork,
        DirectPayment direct,
        List<CoinbaseClaims.Payment> coinbase,
        boolean isPaused,
        int immatureBlocks,
        long unassigned,
        UnsettledWork overdueWork,
        Customers customers) {

    /**
     * One miner's balance.
     *
     * @param immature excludes what the coinbases of the immature blocks have paid directly
     * @param transferred the total that a named account has transferred to its addresses
     * @param sources the unpaid transfers in an address's balance, by named account
     */
    record Balance(
            int account,
            String name,
            long payable,
            long immature,
            long transferred,
            Standing standing,
            Map<String, Long> sources) {}

    /**
     * A payment that is not final.
     *
     * @param amounts by account name
     * @param sources the transfers that those amounts include, by named account
     */
    record OpenPayment(long id, long sinceMillis, Map<String, Long> amounts, Map<String, Long> sources) {}

    /**
     * Work that has not become a balance yet.
     *
     * @param nextBlock the weights by which the schemes, in force or not, would share a block
     */
    record UnpaidWork(PendingWeights nextBlock, UnsettledWork upstream) {}

    /**
     * Takes the reading on the ledger's thread, in one pass over the accounts.
     *
     * @param afterPaymentId the id of the last payment in the previous reading
     * @param splitId the split of the current job's coinbase
     * @param isWorkInDoubt whether to read the unpaid work even if a scheme is in force; that takes a second pass
     */
    static LedgerReading of(
            Accounting accounting,
            long nowMillis,
            long afterPaymentId,
            long splitId,
            boolean isWorkInDoubt,
            long minimumPayout) {
        List<BlockShares> immature = immatureBlocks(accounting);
        List<Payment> open = accounting.payments().open();
        boolean hasScheme = accounting.terms().isPresent();
        boolean readsWork = isWorkInDoubt || !hasScheme || accounting.earnings().unassigned() > 0;
        return new LedgerReading(
                accounting.lastSequence(),
                balances(accounting, immature),
                open.stream().map(payment -> describe(accounting, payment)).toList(),
                accounting.payments().lastId(),
                debited(accounting, open, afterPaymentId),
                hasScheme,
                readsWork ? new UnpaidWork(PendingWeights.ofUnpaid(accounting), UnsettledWork.of(accounting)) : null,
                accounting.schemes().direct(),
                accounting.split(splitId).map(RecordedSplit::payments).orElse(List.of()),
                PayoutPause.of(accounting).isPresent(),
                immature.size(),
                accounting.earnings().unassigned(),
                UnsettledWork.overdue(accounting, nowMillis, minimumPayout),
                accounting.customers());
    }

    private static List<BlockShares> immatureBlocks(Accounting accounting) {
        return accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.IN_CHAIN)
                .map(block -> accounting.shares(block.hash()))
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<Balance> balances(Accounting accounting, List<BlockShares> immatureBlocks) {
        Map<Integer, Long> paidDirectly = new HashMap<>();
        for (BlockShares block : immatureBlocks) {
            block.direct()
                    .forEach((account, amount) ->
                            paidDirectly.merge(accounting.ledger().owner(account), amount, Long::sum));
        }
        IntFunction<Standing> standings = Standing.reader(accounting);
        BalanceList balances = new BalanceList(accounting.accounts().namesSoFar());
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            long payable = accounting.ledger().balance(account, Bucket.PAYABLE);
            long immature = accounting.ledger().balance(account, Bucket.IMMATURE);
            if (immature > 0 && !paidDirectly.isEmpty()) {
                immature = Math.max(0, immature - paidDirectly.getOrDefault(account, 0L));
            }
            if (payable + immature > 0 && accounting.accounts().isMiner(account)) {
                balances.append(new Balance(
                        account,
                        accounting.accounts().name(account),
                        payable,
                        immature,
                        accounting.transfers().totals(account).transferred(),
                        standings.apply(account),
                        byName(accounting, accounting.transfers().unpaid().at(account))));
            }
        }
        return balances;
    }

    private static OpenPayment describe(Accounting accounting, Payment payment) {
        Map<String, Long> amounts = new HashMap<>();
        payment.outputs()
                .forEach(output ->
                        amounts.merge(accounting.accounts().name(output.account()), output.debited(), Long::sum));
        return new OpenPayment(
                payment.id(),
                payment.sinceMillis(),
                amounts,
                byName(accounting, accounting.transfers().unpaid().includedIn(payment.id())));
    }

    private static Map<String, Long> byName(Accounting accounting, Map<Integer, Long> amounts) {
        if (amounts.isEmpty()) {
            return Map.of();
        }
        Map<String, Long> named = new HashMap<>();
        amounts.forEach((account, amount) -> named.put(accounting.accounts().name(account), amount));
        return named;
    }

    private static Map<Integer, Long> debited(Accounting accounting, List<Payment> open, long afterPaymentId) {
        Map<Integer, Long> debited = new HashMap<>();
        if (accounting.payments().lastId() > afterPaymentId) {
            Stream.concat(
                            open.stream(),
                            accounting.payments().lastConfirmed().values().stream()
                                    .flatMap(List::stream))
                    .filter(payment -> payment.id() > afterPaymentId)
                    .flatMap(payment -> payment.outputs().stream())
                    .forEach(output -> debited.merge(output.account(), output.debited(), Long::sum));
        }
        return debited;
    }
}
