package io.otedama.simulation.family;

import io.otedama.Reconciliation;
import io.otedama.RecoveredReward;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.payment.PayoutRun;
import io.otedama.simulation.customers.PaymentRecords;
import io.otedama.simulation.feature.ManualPayer;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import io.otedama.spi.PaymentOutput;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A wallet that forgets whom it has paid. That matters once the journal has lost a payment too: the operator then asks
 * the miners what they have received, and records it manually.
 */
final class LostPayees implements Feature {
    private static final Pattern BOOKING = Pattern.compile("(?:`otedama payout paid|starting with) ([0-9a-f]{64})");

    private final FamilyCoin coin;
    private final Map<String, Long> unbookable = new HashMap<>();
    private World world;
    private PaymentRecords records;

    LostPayees(FamilyCoin coin) {
        this.coin = coin;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        records = new PaymentRecords(world, coin);
        world.addFault("lost-payees", fault -> coin.walletFile().restoreFromSeed());
        world.addFault("lost-server", fault -> {
            coin.walletFile().restoreFromSeed();
            world.faults().getOrDefault("restore", withoutBackups -> {}).accept(fault);
        });
        world.operator().on(HealthCode.PAYMENT_PAYEES_UNKNOWN, this::bookByHand);
        world.restores()
                .onSheet(
                        Restores.Stage.ENTRIES,
                        draft -> draft.shown().transactions().stream()
                                .filter(transaction -> transaction.kind() == null)
                                .forEach(transaction -> enterPayees(draft, transaction.txid())));
    }

    private void enterPayees(SheetDraft draft, String txid) {
        world.note("the operator enters the payees of " + txid);
        Transaction payment =
                coin.walletFile().find(Hash256.ofDisplay(txid)).orElseThrow().transaction();
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (PaymentOutput payee : payment.payees()) {
            String address = Transaction.addressOf(payee.script());
            Map<String, Long> byAccount = world.choices().isChosen("names")
                    ? records.divide(List.of(txid), address, payee.amount())
                    : Map.of(address, payee.amount());
            byAccount.forEach((account, amount) -> amounts.merge(account, amount, Long::sum));
        }
        amounts.forEach((account, amount) -> draft.addPayment(txid, account, amount));
        if (amounts.isEmpty()) {
            draft.setKind(txid, Reconciliation.Kind.TRANSFER);
        }
    }

    /** Health names one transaction at a time. */
    private void bookByHand(Issue first) {
        if (world.poolCoin(coin).treasury().recoveredRewards().stream().anyMatch(RecoveredReward::unassigned)) {
            return;
        }

        Optional<Issue> issue = Optional.of(first);
        while (issue.isPresent() && world.isReachable(coin)) {
            Matcher booking = BOOKING.matcher(issue.get().detail());
            if (!booking.find()) {
                return;
            }
            book(booking.group(1), world.paymentTerms(coin).minersPayFees());
            issue = world.host().isUp()
                    ? Issue.of(world.host().health()).stream()
                            .filter(next -> next.key().equals(first.key()))
                            .filter(next -> !next.detail().contains(booking.group(1)))
                            .findFirst()
                    : Optional.empty();
        }
    }

    private void book(String txid, boolean minersPaidFee) {
        world.note("the operator books " + txid + " by hand");
        Transaction payment =
                coin.walletFile().find(Hash256.ofDisplay(txid)).orElseThrow().transaction();
        Map<String, Long> amounts = bookableAmounts(payment);
        noteUnbookable(txid, payment, amounts);
        if (!amounts.isEmpty()) {
            List<String> arguments = new ArrayList<>();
            amounts.forEach((account, amount) -> arguments.add(account + "=" + coins(amount)));
            if (minersPaidFee) {
                arguments.addAll(List.of("--deducted-fee", coins(payment.fee())));
            }
            ManualPayer.book(world, txid, arguments);
        }
        world.supervise();
        if (world.host().isUp()) {
            PayoutRun payouts = world.host().pool().coins().get(0).payouts().orElseThrow();
            world.operator()
                    .attempt(() -> payouts.ignoreSends(List.of(Hash256.ofDisplay(txid)), "booked by hand")
                            .join());
        }
    }

    /** What the balances do not cover stays outside the ledger. A later restore may have the payment booked anew. */
    private void noteUnbookable(String txid, Transaction payment, Map<String, Long> booked) {
        long amount = payment.payees().stream().mapToLong(PaymentOutput::amount).sum()
                - booked.values().stream().mapToLong(Long::longValue).sum()
                + (booked.isEmpty() ? payment.fee() : 0);
        world.addOutsideFunds(coin, unbookable.getOrDefault(txid, 0L) - amount);
        unbookable.put(txid, amount);
    }

    /** A payment can exceed a restored balance, which lacks what was earned after the backup. */
    private Map<String, Long> bookableAmounts(Transaction payment) {
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (PaymentOutput payee : payment.payees()) {
            String address = Transaction.addressOf(payee.script());
            long own = Math.min(payee.amount(), payable(address));
            amounts.put(address, own);
            records.attribute(payment.id().toString(), address, payee.amount() - own)
                    .forEach((name, amount) -> amounts.merge(name, amount, Long::sum));
        }
        amounts.replaceAll((account, amount) -> Math.min(amount, payable(account)));
        amounts.values().removeIf(amount -> amount <= 0);
        return amounts;
    }

    private long payable(String account) {
        return world.poolCoin(coin).treasury().account(account).payable();
    }

    private String coins(long amount) {
        return BigDecimal.valueOf(amount, coin.decimals()).toPlainString();
    }
}
