package io.otedama.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_DEPOSIT;
import static io.otedama.operation.Operation.LEDGER_STATEMENT;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.ActiveSchemes;
import io.otedama.accounting.ChangeForecast;
import io.otedama.accounting.FeeChange;
import io.otedama.accounting.SchemeDebts;
import io.otedama.accounting.UnpaidWork;
import io.otedama.chain.Address;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.operation.PrintedCommand;
import io.otedama.operation.Reload;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ConfigRecord.Handover;
import io.otedama.spi.FundsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the configured payout scheme with the one in the journal at start-up. It builds the CONFIG record for a
 * change, and describes the effect on unpaid work to the operator.
 */
public final class PayoutSchemeChange {
    private static final int MAX_RECORD_BYTES = 2_048;

    private PayoutSchemeChange() {}

    /**
     * Describes the effect of changing to these terms.
     *
     * @param terms null if the pool keeps all rewards
     * @return empty if nothing changes
     * @throws ConfigurationException if the pool would not start with these terms
     */
    public static Optional<String> describe(Accounting accounting, @Nullable PayoutTerms terms, Network chain) {
        return forecast(accounting, terms, chain).flatMap(forecast -> describe(accounting, terms, chain, forecast));
    }

    private static Optional<String> describe(
            Accounting accounting, @Nullable PayoutTerms terms, Network chain, ChangeForecast forecast) {
        boolean isPaused = accounting.terms().isEmpty();
        String old = accounting.terms().map(PayoutTerms::scheme).orElse("an earlier scheme");
        String discarded = "the state of " + old + " is discarded, with any unpaid work that it holds";
        String amounts = amounts(forecast, chain);
        if (terms == null) {
            return Optional.of("payouts under " + old + " end, and the pool keeps every block reward from now on; "
                    + (forecast.work() == UnpaidWork.UNKNOWN
                            ? discarded
                            : "work that " + old + " has not paid for is kept until payouts are enabled again")
                    + amounts);
        }
        String effect = switch (forecast.work()) {
            case GOES_ON ->
                isPaused
                        ? "payouts under " + terms.scheme() + " resume where they stopped"
                        : forecast.handover() == Handover.STANDARD
                                ? "the new parameters apply from the next block; unpaid work still counts"
                                : old + " keeps its state under the new parameters";
            case PAID_BESIDE ->
                old + " has unpaid work, which still receives its part of each block; " + terms.scheme()
                        + " distributes the rest";
            case DISCARDED, UNKNOWN -> discarded;
            case NONE -> isPaused ? null : old + " ends with no unpaid work";
        };
        return Optional.ofNullable(effect).map(text -> text + amounts);
    }

    private static String amounts(ChangeForecast forecast, Network chain) {
        long lost = forecast.losses().values().stream()
                .mapToLong(loss -> Math.max(0, loss))
                .sum();
        long gained = forecast.losses().values().stream()
                .mapToLong(loss -> Math.max(0, -loss))
                .sum();
        if (lost > 0 && forecast.mayStillPay()) {
            return "; miners may lose up to " + coins(lost, chain)
                    + " that they are owed, because the old scheme's debts end with its last unpaid share";
        }
        return (lost == 0 ? "" : "; miners lose " + coins(lost, chain) + " that they are owed, unless you pay it")
                + (gained == 0 ? "" : "; miners are owed " + coins(gained, chain) + " more than before");
    }

    private static String coins(long baseUnits, Network chain) {
        return CoinUnit.of(chain).format(baseUnits, chain.rules().ticker());
    }

    /** Returns a warning if the change discards unpaid work, may do so, or changes what miners are owed. */
    public static Optional<ConfigProblem> warning(Accounting accounting, @Nullable PayoutTerms terms, Network chain) {
        return forecast(accounting, terms, chain)
                .filter(PayoutSchemeChange::needsWarning)
                .flatMap(forecast -> describe(accounting, terms, chain, forecast)
                        .map(effect -> new ConfigProblem("payout", "has changed: " + effect, remedy(forecast, chain))));
    }

    /** Returns a warning if these terms have another fee, which applies to work that is not settled yet. */
    public static Optional<ConfigProblem> feeWarning(
            Accounting accounting, @Nullable PayoutTerms terms, Network chain) {
        return FeeChange.ofPool(accounting, terms)
                .flatMap(change -> change.describe(chain))
                .map(effect -> new ConfigProblem("payout", "changes the pool's fee. " + effect, FeeChange.REMEDY));
    }

    private static String remedy(ChangeForecast forecast, Network chain) {
        boolean hasOnlyGains = forecast.work() == UnpaidWork.GOES_ON
                && forecast.losses().values().stream().allMatch(loss -> loss < 0);
        if (hasOnlyGains) { // A miner's balance cannot be taken back.
            return "Keep the previous value until the scheme has paid its debts, or let the reserve bear the difference";
        }
        // Any other correction would lack the reference that settles a debt, which would then be asked for again.
        return "Keep the previous value, or pay the difference "
                + (forecast.losses().isEmpty()
                        ? "with " + correction("pool:reserve", chain) + funding(chain)
                        : "after the change, with the commands that the start logs");
    }

    private static PrintedCommand correction(String from, Network chain) {
        return LEDGER_CORRECT
                .command()
                .with("--from", from)
                .with("--reason", "scheme-change")
                .coin(chain);
    }

    /** A scheme has debts because the reserve is empty, and a correction cannot overdraw it. */
    private static String funding(Network chain) {
        return ", or from pool:fee. If neither has enough mature funds,"
                + " send coins to the wallet and book them with "
                + LEDGER_DEPOSIT.command().with("--to", "pool:reserve").coin(chain) + " first";
    }

    private static boolean needsWarning(ChangeForecast forecast) {
        return forecast.work() == UnpaidWork.DISCARDED
                || forecast.work() == UnpaidWork.UNKNOWN
                || !forecast.losses().isEmpty();
    }

    /**
     * Logs the effect of starting this coin, with the amounts that the operator needs to make up for a loss. Those that the
     * ledger will keep are left to {@link #logDebts}.
     *
     * @param bootFormat the format of the BOOT record that this start will write
     */
    static void log(Accounting accounting, MinedCoin coin, int bootFormat, Log log) {
        boolean keepsClaims = keepsClaims(accounting, bootFormat);
        feeWarning(accounting, coin.terms(), coin.chain()).ifPresent(warning -> coin.warn(log, warning.toString()));
        forecast(accounting, coin.terms(), coin.chain()).ifPresent(forecast -> {
            boolean isUnconfirmed = coin.terms() == null && !coin.keepsRewards();
            describe(accounting, coin.terms(), coin.chain(), forecast)
                    .map(change -> coin.message("payout scheme change: " + change))
                    .ifPresent(isUnconfirmed || needsWarning(forecast) ? log::warn : log::info);
            forecast.losses().forEach((account, loss) -> {
                if (!keepsClaims || !isDebt(forecast, loss)) {
                    coin.warn(
                            log,
                            "payout scheme change: " + account
                                    + effectOnAccount(accounting, forecast, account, loss, coin.chain()));
                }
            });
        });
    }

    /** Returns whether every reader of the journal will support a replaced hybrid and {@link SchemeDebts}. */
    private static boolean keepsClaims(Accounting accounting, int bootFormat) {
        return accounting.tracksBlockValues() || boot(bootFormat).tracksBlockValues();
    }

    private static BootRecord boot(int format) {
        return new BootRecord()
                .encode(LittleEndian.bytes(MAX_RECORD_BYTES), 0, 0, Hash256.ZERO, "")
                .withRules(format);
    }

    private static boolean isDebt(ChangeForecast forecast, long loss) {
        return loss > 0 && !forecast.mayStillPay();
    }

    /** Returns the records of the debts that a change to these terms leaves unpaid. They must directly precede its CONFIG record. */
    public static List<FundsRecord> debtRecords(
            Accounting accounting, @Nullable PayoutTerms terms, Network chain, long nowMillis) {
        List<Map<String, Long>> parts = new ArrayList<>();
        forecast(accounting, terms, chain)
                .filter(forecast -> accounting.tracksBlockValues())
                .ifPresent(forecast -> forecast.losses().forEach((account, loss) -> {
                    if (isDebt(forecast, loss)) {
                        if (parts.isEmpty() || parts.get(parts.size() - 1).size() == FundsRecord.MAX_ACCOUNTS) {
                            parts.add(new TreeMap<>());
                        }
                        parts.get(parts.size() - 1).put(account, loss);
                    }
                }));
        return parts.stream()
                .map(part -> FundsRecord.schemeDebts(nowMillis, part))
                .toList();
    }

    /** Like health, it prints no command with an amount that could pay an account twice. */
    static void logDebts(List<SchemeDebts.Debt> debts, MinedCoin coin, Log log) {
        for (SchemeDebts.Debt debt : debts) {
            PrintedCommand correction = correction("pool:fee", coin.chain())
                    .with("--to", debt.account())
                    .with("--reference", debt.reference());
            String owed = debt.mayBePaid()
                    ? " was owed " + debt.amount() + " base units, but may have been paid in the period that the"
                            + " restored ledger lacks. Pay the rest, or 1 base unit if there is none, with "
                            + correction
                    : " is still owed " + debt.amount() + " base units. Pay that with "
                            + correction.with("--amount", debt.amount());
            coin.warn(log, "payout scheme change: " + debt.account() + owed);
        }
    }

    /** Returns the health issue of open debts, or null if there are none. Thread-safe. */
    static @Nullable ComponentHealth debtsHealth(SchemeDebts debts, Network chain) {
        SchemeDebts.Summary open = debts.summary().orElse(null);
        if (open == null) {
            return null;
        }
        SchemeDebts.Debt debt = open.oldest();
        ComponentHealth issue = ComponentHealth.degraded(
                "scheme debts",
                "an earlier payout scheme has left " + Plurals.count(open.count(), "debt") + " of "
                        + coins(open.total(), chain) + " in total, which no block will pay");
        if (debt.mayBePaid()) {
            return issue.dueTo(
                    HealthCode.SCHEME_DEBTS_UNPAID,
                    "The ledger is an old copy, so the next debt may have been paid since. If you paid it, enter that"
                            + " as the account's correction on the reconciliation sheet. After the approval, pay the"
                            + " rest, or 1 base unit if there is none, with "
                            + LEDGER_CORRECT
                                    .command()
                                    .with("--from", "pool:fee")
                                    .with("--to", debt.account())
                                    .with("--reason", "scheme-change")
                                    .with("--reference", debt.reference())
                                    .coin(chain)
                            + ". Each start logs the amounts of all debts.");
        }
        return issue.dueTo(
                HealthCode.SCHEME_DEBTS_UNPAID,
                "Pay the next debt with "
                        + LEDGER_CORRECT
                                .command()
                                .with("--from", "pool:fee")
                                .with("--to", debt.account())
                                .with("--amount", debt.amount())
                                .with("--reason", "scheme-change")
                                .with("--reference", debt.reference())
                                .coin(chain)
                        + ", or from pool:reserve. If neither has enough mature funds, send the total to"
                        + " the wallet and book it with "
                        + LEDGER_DEPOSIT
                                .command()
                                .with("--to", "pool:fee")
                                .with("--amount", open.total())
                                .with("--reason", "scheme-change")
                                .with("--reference", debt.reference() + "-deposit")
                                .coin(chain)
                        + " first. Each start logs the commands for all debts.");
    }

    private static String effectOnAccount(
            Accounting accounting, ChangeForecast forecast, String account, long loss, Network chain) {
        if (loss < 0) {
            return " gains " + -loss + " base units from the reserve";
        }
        // With a reference, the command pays once however often it is pasted.
        String reference = SchemeDebts.reference(
                accounting.lastSequence(), accounting.accounts().find(account));
        PrintedCommand correction =
                correction("pool:reserve", chain).with("--to", account).with("--reference", reference);
        return forecast.mayStillPay()
                ? " may lose up to " + loss + " base units. Once the old scheme has ended, pay what "
                        + LEDGER_STATEMENT.command(account).coin(chain) + " lacks with " + correction
                        + funding(chain)
                : " loses " + loss + " base units. Pay that with " + correction.with("--amount", loss) + funding(chain);
    }

    /** Returns the effect of these terms; empty if they already apply. */
    private static Optional<ChangeForecast> forecast(
            Accounting accounting, @Nullable PayoutTerms terms, Network chain) {
        PayoutTerms requested = terms == null ? null : validated(accounting, terms, chain);
        return accounting.terms().equals(Optional.ofNullable(requested))
                ? Optional.empty()
                : Optional.of(accounting.schemes().forecast(requested));
    }

    /**
     * Returns the health issue of a pool that has no payout scheme although its ledger holds unpaid work, as happens when
     * a data directory is started with other settings. Null if there is no such work or the operator has confirmed it.
     */
    static @Nullable ComponentHealth unconfirmedEnd(Accounting accounting, MinedCoin coin) {
        if (coin.terms() != null || coin.keepsRewards() || !accounting.schemes().hasUnpaidWork()) {
            return null;
        }
        return ComponentHealth.degraded(
                        "payout scheme",
                        "no payout scheme is set, so the pool keeps every block reward, but the ledger has work that an"
                                + " earlier scheme has not paid for")
                .dueTo(
                        HealthCode.SCHEME_REMOVED,
                        "Set payout again and " + Reload.advice()
                                + ". To end payouts on purpose, set payout to none (in Java,"
                                + " PoolBuilder.noPayout).");
    }

    /**
     * Checks that a solo pool can run without a payout address. It cannot while an earlier scheme has unpaid work,
     * because the pool's output then receives whatever a coinbase does not pay.
     *
     * @throws ConfigurationException if it needs an address
     */
    public static void allowWithoutAddress(Accounting accounting, PayoutTerms terms) {
        if (accounting.schemes().replacedCount() > 0 || leavesReplacedScheme(accounting, terms)) {
            throw addressNeeded();
        }
    }

    private static boolean leavesReplacedScheme(Accounting accounting, PayoutTerms next) {
        return accounting.schemes().forecast(next).work() == UnpaidWork.PAID_BESIDE;
    }

    /**
     * Checks that every cluster node can replay the change to these terms, and their shares.
     *
     * @param terms null if the pool keeps all rewards
     * @param change the result of {@link #record}
     * @param bootFormat the format of the BOOT record that this start will write
     * @throws ConfigurationException if the scheme needs transaction fees and the ledger will not record them, or if
     *     a node would drop the state that the change carries over
     */
    static void requireFormat(
            Accounting accounting, @Nullable PayoutTerms terms, @Nullable ConfigRecord change, int bootFormat) {
        BootRecord boot = boot(bootFormat);
        if (terms != null && terms.paysFees() && !boot.supportsAccounts() && !accounting.supportsAccounts()) {
            throw new ConfigurationException(
                    "payout",
                    "is " + terms.scheme() + ", but a cluster node runs an older version that does not record"
                            + " transaction fees",
                    "Keep the previous scheme until every cluster node is upgraded");
        }
        boolean isSupported = switch (change == null ? Handover.STANDARD : change.handover()) {
            case STANDARD -> true;
            case CONTINUE, END_AND_CONTINUE ->
                boot.supportsHandovers() || accounting.schemes().supportsHandovers();
            case KEEP_WINDOW -> keepsClaims(accounting, bootFormat);
        };
        if (!isSupported) {
            throw new ConfigurationException(
                    "payout",
                    "has changed, but a cluster node runs an older version that would discard the scheme's unpaid work",
                    "Keep the previous value until every cluster node is upgraded");
        }
    }

    /** Explains why a pool with these terms rejects the jobs that miners declare; empty if its scheme accepts them. */
    public static Optional<String> declaredJobsNotice(@Nullable PayoutTerms terms) {
        return terms == null || !terms.paysFees()
                ? Optional.empty()
                : Optional.of("Stratum V2 job declaration is disabled: " + terms.scheme()
                        + " pays for the transaction fees of the pool's own jobs, and a declared job may bring less");
    }

    /** Returns the error that {@link #allowWithoutAddress} throws. */
    public static ConfigurationException addressNeeded() {
        return new ConfigurationException(
                "payoutAddress",
                "is missing, but an earlier payout scheme still has unpaid work",
                "Keep the pool's address in the settings until that work is paid");
    }

    /**
     * Returns the CONFIG record to write, or null if these terms already apply.
     *
     * @param terms null if the pool keeps all rewards
     * @throws ConfigurationException if the change would lose unpaid work
     */
    static @Nullable ConfigRecord record(
            Accounting accounting, @Nullable PayoutTerms terms, Network chain, long nowMillis) {
        if (terms == null) {
            return accounting.terms().isEmpty()
                    ? null
                    : record(PayoutTerms.of(""), nowMillis)
                            .withHandover(accounting.schemes().forecast(null).handover());
        }
        PayoutTerms requested = validated(accounting, terms, chain);
        if (accounting.schemes().hasModernTerms() && accounting.terms().equals(Optional.of(requested))) {
            return null;
        }
        return record(requested, nowMillis)
                .withHandover(accounting.schemes().forecast(requested).handover());
    }

    /**
     * Validates the terms and returns them in the canonical form that the journal stores.
     *
     * @throws ConfigurationException if the donation account is not an address of the chain, or the change would lose
     *     unpaid work
     */
    private static PayoutTerms validated(Accounting accounting, PayoutTerms terms, Network chain) {
        PayoutTerms requested = canonical(terms, chain);
        if (accounting.schemes().replacedCount() == ActiveSchemes.MAX_REPLACED
                && leavesReplacedScheme(accounting, requested)) {
            throw new ConfigurationException(
                    "payout",
                    "cannot change while " + ActiveSchemes.MAX_REPLACED + " earlier schemes still have unpaid work",
                    "Keep the current scheme until more blocks have matured");
        }
        return requested;
    }

    private static ConfigRecord record(PayoutTerms terms, long nowMillis) {
        return new ConfigRecord()
                .encodeKeeping(
                        LittleEndian.bytes(MAX_RECORD_BYTES),
                        nowMillis,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount());
    }

    private static PayoutTerms canonical(PayoutTerms terms, Network chain) {
        if (terms.donationAccount().isEmpty()) {
            return terms;
        }
        String account = Address.ofSetting(terms.donationKey(), terms.donationAccount(), chain)
                .canonical();
        return new PayoutTerms(
                terms.scheme(), terms.parameters(), terms.feeBasisPoints(), terms.donationBasisPoints(), account);
    }
}
