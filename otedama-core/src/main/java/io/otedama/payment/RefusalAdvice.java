package io.otedama.payment;

import static io.otedama.operation.Operation.SIGNER_ALLOW;
import static io.otedama.operation.Operation.SIGNER_STATUS;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hex;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.internal.Sha256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operation.PrintedCommand;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.WalletSigner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the operator can do about a signer's refusals.
 *
 * @param detail for the health issue, with the command for the largest amounts
 * @param furtherCommands the commands for all other addresses
 */
record RefusalAdvice(String detail, List<String> furtherCommands) {
    private static final Log LOG = Log.of(RefusalAdvice.class);

    /** Few enough for a chat notification. */
    private static final int ADDRESSES_IN_DETAIL = 10;

    /** Few enough for one log entry and one command line. */
    private static final int ADDRESSES_PER_COMMAND = 400;

    private static final int REFERENCE_BYTES = 6;

    /** Blocks on the ledger. */
    static RefusalAdvice of(Collection<Refusal> refusals, PaymentLedger ledger) {
        return of(refusals, List.of(), ledger);
    }

    /** @param changes describes changes to the refused addresses. After a thief's change, the amount is really owed too */
    static RefusalAdvice of(Collection<Refusal> refusals, List<String> changes, PaymentLedger ledger) {
        List<Refusal> exceeding = refusals.stream()
                .filter(refusal -> refusal.excess() > 0)
                .sorted(Comparator.comparingLong(Refusal::excess).reversed().thenComparing(Refusal::address))
                .toList();
        String detail = "the " + ledger.network().rules().ticker() + " signer refuses to pay "
                + Plurals.count(refusals.size(), "account");
        if (refusals.stream().anyMatch(Refusal::isBudgetSpent)) {
            detail += ". Its budget does not cover the transaction fee: see " + SIGNER_STATUS.command()
                    + " on its host. " + describeWait(ledger.open()) + ", or raise dailyLimit and restart the signer";
        }
        if (refusals.stream().anyMatch(refusal -> refusal.excess() == 0 && !refusal.isBudgetSpent())) {
            detail += ". A changed payout address is paid once its allowance has been moved";
        }
        if (!changes.isEmpty()) {
            detail += ". Confirm with the customer that " + String.join(", and that ", changes);
        }
        int shown = Math.min(exceeding.size(), ADDRESSES_IN_DETAIL);
        if (shown > 0) {
            detail +=
                    ". The ledger owes more than rewards were divided to them. Check first that these amounts, in base"
                            + " units, are really owed. If so, run on the signer's host: "
                            + command(exceeding.subList(0, shown), ledger);
        }
        List<String> further = new ArrayList<>();
        for (int from = shown; from < exceeding.size(); from += ADDRESSES_PER_COMMAND) {
            further.add(command(
                            exceeding.subList(from, Math.min(exceeding.size(), from + ADDRESSES_PER_COMMAND)), ledger)
                    .line());
        }
        if (!further.isEmpty()) {
            detail += ". For the other " + (exceeding.size() - shown) + ", run the latest "
                    + Plurals.count(further.size(), "command") + " marked SIGNER_REFUSES in the pool's log";
        }
        return new RefusalAdvice(detail, further);
    }

    RefusalAdvice plus(String moreDetail) {
        return new RefusalAdvice(detail + moreDetail, furtherCommands);
    }

    /** The budget does not refill beyond the limit, so time alone does not free what a pending payment needs. */
    private static String describeWait(List<Payment> open) {
        return open.stream()
                .filter(payment -> !payment.isByHand())
                .findFirst()
                .map(oldest ->
                        "Each pending payment keeps its part of the budget until it has " + WalletSigner.CONFIRMATIONS
                                + " confirmations; the oldest is payment " + oldest.id() + " ("
                                + oldest.newest().txid()
                                + "). Wait for that, and then for the budget to refill")
                .orElse("Wait for the budget to refill");
    }

    /** The reference is required and comes last, so that a command which was cut off does not run. */
    private static PrintedCommand command(List<Refusal> refusals, PaymentLedger ledger) {
        Map<String, Long> byAddress = new LinkedHashMap<>();
        refusals.forEach(refusal -> byAddress.merge(
                WorkerNames.canonical(refusal.address(), ledger.network()), refusal.excess(), Math::addExact));
        List<String> amounts = byAddress.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        String identity = String.join(" ", amounts) + ledger.query(accounting -> occasion(refusals, accounting));
        byte[] digest = Sha256.of(identity.getBytes(StandardCharsets.UTF_8));
        return SIGNER_ALLOW
                .command(amounts.toArray())
                .with("--reference", "refusal-" + Hex.encode(digest, 0, REFERENCE_BYTES));
    }

    /**
     * Returns what tells a refusal from an earlier one of the same amounts: the accounts were paid in between, or the
     * ledger was restored. Restarts and payments to others do not change it.
     */
    private static List<Long> occasion(List<Refusal> refusals, Accounting accounting) {
        Ledger balances = accounting.ledger();
        Set<Integer> accounts = refusals.stream().map(Refusal::account).collect(Collectors.toSet());
        long paid = accounts.stream()
                .mapToLong(account -> balances.balance(account, Bucket.PAID))
                .sum();
        long pending = accounting.payments().open().stream()
                .flatMap(payment -> payment.outputs().stream())
                .filter(output -> accounts.contains(balances.owner(output.account())))
                .mapToLong(PaymentIntentRecord.Output::sent)
                .sum();
        return List.of(paid + pending, (long) accounting.restores().gaps().size());
    }

    void logFurtherCommands() {
        for (int i = 0; i < furtherCommands.size(); i++) {
            LOG.warn(
                    "SIGNER_REFUSES, command {} of {}. Check first that these amounts are really owed: {}",
                    i + 1,
                    furtherCommands.size(),
                    furtherCommands.get(i));
        }
    }
}
