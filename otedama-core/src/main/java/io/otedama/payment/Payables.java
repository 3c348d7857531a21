package io.otedama.payment;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.annotation.Internal;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.payment.context.PaymentLedger;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A copy of what one coin's ledger owes, with everything that is needed to plan a run.
 *
 * @param accounts the miners with a positive payable balance, in account order
 * @param rejected the names of the accounts whose payments the node rejects
 * @param waiting the transfers that no payment includes, each with its source as it is now, whatever its balance
 * @param records looks up the registered account of an address that has no balance yet
 * @hidden because the javadoc of JDK 17 crashes on a type that is nested in an unexported record
 */
@Internal
@SuppressWarnings({"exports", "InvalidBlockTag"}) // only this module uses it; Error Prone misplaces @hidden
public record Payables(
        List<Payable> accounts,
        Set<String> rejected,
        Map<WaitingTransfer, Payable> waiting,
        Function<String, @Nullable RegisteredAccount> records) {
    /**
     * An account and its payable balance in base units.
     *
     * @param account its number in the ledger; -1 for an address that only a planned transfer gives a balance
     */
    public record Payable(int account, String name, long amount, Standing standing) {
        private Payable plus(long change, Standing newStanding) {
            return new Payable(account, name, Math.addExact(amount, change), newStanding);
        }
    }

    /**
     * Reads the ledger, on its thread.
     *
     * @param rejectedSinceMillis older rejections by the node are disregarded
     */
    public static Payables read(Accounting accounting, long rejectedSinceMillis, long nowMillis) {
        IntFunction<Standing> standings = Standing.reader(accounting);
        Map<WaitingTransfer, Payable> waiting = new LinkedHashMap<>();
        for (WaitingTransfer transfer : WaitingTransfer.all(accounting)) {
            String name = transfer.source().name();
            int source = accounting.accounts().find(name);
            waiting.put(
                    transfer,
                    new Payable(
                            source,
                            name,
                            accounting.ledger().balance(source, Bucket.PAYABLE),
                            standings.apply(source)));
        }
        return new Payables(
                PaymentLedger.owedAccounts(accounting)
                        .mapToObj(account -> new Payable(
                                account,
                                accounting.accounts().name(account),
                                accounting.ledger().balance(account, Bucket.PAYABLE),
                                standings.apply(account)))
                        .toList(),
                accounting.payments().refused().since(rejectedSinceMillis, nowMillis).keySet().stream()
                        .map(accounting.accounts()::name)
                        .collect(Collectors.toSet()),
                waiting,
                accounting.customers()::find);
    }

    /** Like {@link #read(Accounting, long, long)}, from any thread. Blocks on the ledger. */
    static Payables read(PaymentLedger ledger, long rejectedSinceMillis) {
        return ledger.query(accounting ->
                read(accounting, rejectedSinceMillis, ledger.clock().epochMillis()));
    }

    /** Returns the balances as they will be once the stopped transfers have returned to their sources. */
    Payables afterReturns(String ticker, long nowMillis) {
        Map<WaitingTransfer, Payable> staying = new LinkedHashMap<>(waiting);
        if (!staying.keySet().removeIf(transfer -> transfer.isStopped(ticker, nowMillis))) {
            return this;
        }
        Set<String> stillWaitingAt =
                staying.keySet().stream().map(WaitingTransfer::address).collect(Collectors.toSet());
        Map<String, Payable> byName = byName();
        waiting.forEach((transfer, source) -> {
            if (!staying.containsKey(transfer)) {
                Payable to = byName.getOrDefault(source.name, source);
                byName.put(to.name, to.plus(transfer.amount(), to.standing.afterReturn(transfer)));
                byName.computeIfPresent(
                        transfer.address(),
                        (address, from) -> from.plus(
                                -transfer.amount(),
                                from.standing.withUnpaidTransfer(stillWaitingAt.contains(address))));
            }
        });
        List<Payable> owed = byName.values().stream()
                .filter(payable -> payable.amount > 0)
                .sorted(Comparator.comparingInt(Payable::account))
                .toList();
        return new Payables(owed, rejected, staying, records);
    }

    /** Returns the balances as they will be after these transfers. */
    Payables after(List<Transfer> transfers) {
        if (transfers.isEmpty()) {
            return this;
        }
        Map<String, Payable> byName = byName();
        for (Transfer transfer : transfers) {
            byName.remove(transfer.account());
            transfer.amounts().forEach((address, amount) -> {
                Payable before = byName.get(address);
                Standing standing = Standing.of(records.apply(address)).withUnpaidTransfer(true);
                byName.put(
                        address,
                        before == null ? new Payable(-1, address, amount, standing) : before.plus(amount, standing));
            });
        }
        return new Payables(List.copyOf(byName.values()), rejected, waiting, records);
    }

    private Map<String, Payable> byName() {
        Map<String, Payable> byName = new LinkedHashMap<>();
        accounts.forEach(payable -> byName.put(payable.name, payable));
        return byName;
    }
}
