package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_CONFIRM_NEW;
import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.SIGNER_ALLOW;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.CoinUnit;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.funds.Surplus;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Reload;
import io.otedama.spi.OpeningBalancesRecord;
import io.otedama.spi.OpeningBalancesRecord.Credit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The rules for the opening balances of one import. {@link #add} each row, {@link #compareWithLedger}, {@link #requireCover},
 * and then {@link #write}. Amounts are in base units. Not thread-safe.
 */
final class OpeningCredits {
    /** The key of a rejected opening balance. */
    static final String FIELD = "openingBalance";

    private final CoinLedger ledger;
    private final CoinText coins;
    private final List<Request> requests = new ArrayList<>();
    private final Map<String, Credit> credits = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private int repeated;
    private long total;
    private long fromFees;

    private record Request(long line, RegisteredAccount account, long amount) {
        ConfigProblem problem(String problem, String remedy) {
            return new ConfigProblem(line + ":" + FIELD, problem, remedy);
        }
    }

    /** @param mayBeLost whether a restore may have lost the record of an opening balance, but not its money */
    private record Known(Request request, long imported, boolean mayBeLost) {}

    OpeningCredits(CoinLedger ledger) {
        this.ledger = ledger;
        this.coins = new CoinText(ledger.chain());
    }

    /** @param account as the import leaves it */
    void add(long line, RegisteredAccount account, long amount) {
        if (amount < 0) {
            throw new ConfigurationException(
                    FIELD, "is negative", "The pool keeps no debts of customers. Leave the cell empty");
        }
        if (account.isAddress()
                && Address.tryParse(account.name(), ledger.chain()).isEmpty()) {
            throw new ConfigurationException(
                    FIELD,
                    "cannot be paid to an address of another chain",
                    "Use a name, or an address of " + ledger.chain().name());
        }
        requests.add(new Request(line, account, amount));
    }

    /** Finds the balances that are new, and returns the rows that contradict the ledger. */
    List<ConfigProblem> compareWithLedger(int maxProblems) {
        return AccountChanges.batches(requests).stream()
                .flatMap(batch -> lookUp(batch).stream())
                .flatMap(known -> decide(known).stream())
                .limit(maxProblems)
                .toList();
    }

    private List<Known> lookUp(List<Request> batch) {
        return ledger.gate()
                .ask(accounting -> batch.stream()
                        .map(request -> new Known(
                                request,
                                accounting
                                        .importedBalances()
                                        .amountOf(request.account().name()),
                                !accounting.restores().gaps().isEmpty() && hasHadMoney(accounting, request.account())))
                        .toList());
    }

    /** A reconciliation books a lost payment to the address if the copy lacks its account. */
    private boolean hasHadMoney(Accounting accounting, RegisteredAccount account) {
        Stream<String> addresses =
                account.settings().payout(ticker()).payTo().stream().map(Payout.Part::address);
        return Stream.concat(Stream.of(account.name()), addresses)
                .mapToInt(accounting.accounts()::find)
                .filter(id -> id >= 0)
                .anyMatch(id -> accounting.transfers().totals(id).transferred() > 0
                        || Stream.of(Bucket.PAYABLE, Bucket.PAYING, Bucket.PAID)
                                .anyMatch(bucket -> accounting.ledger().balance(id, bucket) > 0));
    }

    private Optional<ConfigProblem> decide(Known known) {
        Request request = known.request();
        String name = request.account().name();
        if (known.imported() == request.amount()) {
            repeated += request.amount() > 0 ? 1 : 0;
        } else if (known.imported() > 0) {
            return Optional.of(request.problem(
                    "is " + coins.of(request.amount()) + ", but '" + name + "' already has the opening balance "
                            + coins.of(known.imported()),
                    "Leave the cell empty, and book the difference with "
                            + LEDGER_CORRECT
                                    .command()
                                    .with("--reference", referenceOf(request))
                                    .coin(ledger.chain())));
        } else if (known.mayBeLost()) {
            return Optional.of(request.problem(
                    "may have been credited before: this ledger was restored from an old copy, and '" + name
                            + "' or its payout address has a balance or a payment",
                    "Leave the cell empty. If its statement shows that the amount is still owed, use "
                            + LEDGER_CORRECT
                                    .command()
                                    .with("--to", name)
                                    .with("--amount", request.amount())
                                    .with("--reference", referenceOf(request))
                                    .coin(ledger.chain())));
        } else if (request.amount() > DepositAction.MAX_FUNDING - total) {
            return Optional.of(request.problem("is more than the ledger can hold", "Write the amounts in coins"));
        } else {
            credits.put(name, new Credit(name, request.amount()));
            total += request.amount();
        }
        return Optional.empty();
    }

    /**
     * Requires coins for the new balances: first those that belong to no account, then those of {@code pool:fee}, where a
     * booked deposit is. The reserve stays, because it stands behind the miners' shares.
     */
    void requireCover() {
        if (credits.isEmpty()) {
            return;
        }
        JournalFormat.require(ledger.gate().ask(Accounting::supportsHosting), "opening balances");
        requireCompleteLedger();
        Surplus surplus = new WalletCover(ledger)
                .read()
                .orElseThrow(() -> rejection(
                        "opening balances must be covered by a wallet, and the pool has none for " + ticker(),
                        "Set wallet, and " + Reload.advice()));
        long fees = ledger.gate().ask(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
        long available = Math.min(surplus.spare(), surplus.unexplained() + Math.max(0, fees));
        if (total > available) {
            throw uncovered(available);
        }
        fromFees = Math.max(0, total - Math.max(0, surplus.unexplained()));
        if (surplus.spare() - total < ledger.chain().rules().fees().dust()) {
            warnings.add("The opening balances leave nothing in the wallet for transaction fees. Unless payments.fee is"
                    + " miners, send a little more");
        }
        if (surplus.hasSigner()) {
            warnings.add(
                    "The signer pays opening balances only within its daily limit. Allow larger ones on its host with "
                            + SIGNER_ALLOW.command());
        }
    }

    /** The coins that such a ledger does not explain may be owed to the miners that it has forgotten. */
    private void requireCompleteLedger() {
        if (ledger.gate().ask(accounting -> accounting.restore().isOpen())) {
            throw rejection(
                    "opening balances cannot be imported during a restore, because the wallet may have paid them already",
                    "Import the file without that column, and see docs/appendix/old-copies.md#named-accounts");
        }
        if (!ledger.gate()
                .ask(accounting -> accounting.origin().unconfirmedEvidence())
                .isEmpty()) {
            throw rejection(
                    "the ledger is new, but a pool has used its wallet before, and may have paid these opening balances",
                    "Mount the right data directory, or run "
                            + LEDGER_CONFIRM_NEW.command().coin(ledger.chain()));
        }
    }

    /** The same each time that the row is rejected, so that its correction is booked once. A name may be too long for it. */
    private static String referenceOf(Request request) {
        String row = request.account().name() + "=" + request.amount();
        return "opening-" + UUID.nameUUIDFromBytes(row.getBytes(StandardCharsets.UTF_8));
    }

    private ConfigurationException uncovered(long available) {
        long unassigned = ledger.gate().ask(accounting -> accounting.earnings().unassigned());
        return rejection(
                "the opening balances add up to " + coins.of(total) + ", but the wallet has only "
                        + coins.of(Math.max(0, available)) + " confirmed that nobody else is owed",
                "Send " + coins.of(total - available) + " and something for transaction fees to a new address of the"
                        + " wallet, and wait for a confirmation. Never use an upstream's paysTo address, whose coins are"
                        + " shared as earnings"
                        + (unassigned == 0
                                ? ""
                                : ". If the " + coins.of(unassigned)
                                        + " in pool:unassigned is meant for these balances, move it to pool:fee with "
                                        + LEDGER_CORRECT
                                                .command()
                                                .with("--from", "pool:unassigned")
                                                .with("--to", "pool:fee")
                                                .with("--amount", unassigned)
                                                .with(
                                                        "--reference",
                                                        "opening-funds-"
                                                                + ledger.gate().ask(Accounting::lastSequence))
                                                .coin(ledger.chain())));
    }

    private static ConfigurationException rejection(String problem, String remedy) {
        return new ConfigurationException("", problem, remedy);
    }

    /** Writes one part at a time, so that none can follow a part that the journal has rejected. */
    void write() {
        try {
            OpeningBalancesRecord.partsOf(ledger.clock().epochMillis(), List.copyOf(credits.values()), fromFees)
                    .forEach(ledger::write);
        } catch (PoolException e) {
            throw new PoolException(
                    "the journal did not confirm the opening balances, so either all or none are credited. Check the"
                            + " pool's health, then import the same file again",
                    e);
        }
    }

    /** Returns what this import credits to an account. */
    long amountOf(String name) {
        Credit credit = credits.get(name);
        return credit == null ? 0 : credit.amount();
    }

    OpeningTotals summary() {
        return new OpeningTotals(
                ticker(), CoinUnit.of(ledger.chain()).decimals(), credits.size(), repeated, total, fromFees);
    }

    List<String> warnings() {
        return warnings;
    }

    private String ticker() {
        return ledger.chain().rules().ticker();
    }
}
