package io.otedama.simulation.feature;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Kind;
import io.otedama.Treasury;
import io.otedama.Withdrawal;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Action;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.RegtestCoin.Purpose;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The operator consolidates the wallet's UTXOs, withdraws fees and sweeps coins to cold storage. Only a withdrawal that is not
 * booked may be reported, and the printed command must end that.
 */
public final class WalletRoutine implements Feature {
    private static final long FEE = RegtestCoin.OPERATOR_FEE;

    /** The operator's withdrawals, in base units with their fees. */
    private final Map<Hash256, Long> withdrawals = new HashMap<>();

    /** Those of them that the ledger lacks. */
    private final Set<Hash256> unbooked = new LinkedHashSet<>();

    /** Those of them that no running pool has witnessed. */
    private final Set<Hash256> unwitnessed = new HashSet<>();

    private World world;
    private RegtestCoin coin;
    private OwnEntries<Hash256> bookings;
    private long coldStorage;
    private boolean expectsHold;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!(world.coin() instanceof RegtestCoin regtest)) {
            return;
        }
        coin = regtest;
        world.excuses().allowAbout("FUNDS_OUTFLOW_UNBOOKED", coin::thefts);
        world.excuses().allowIf("FUNDS_OUTFLOW_UNBOOKED", this::reportsOnlyUnbooked);
        world.excuses().allowAbout("PAYMENTS_UNBOOKED", this::mayHoldPayouts);
        world.operator().onUnlessReconciling(HealthCode.FUNDS_OUTFLOW_UNBOOKED, this::explainOutflow);
        world.operator().instead(HealthCode.PAYMENTS_UNBOOKED, this::bookHeldWithdrawal);
        bookings = new OwnEntries<>(world);
        world.on(World.Hook.RESTORED, this::loseBookings);
        world.on(World.Hook.STARTED, this::requireHold);
        world.restores().onSheet(Restores.Stage.ENTRIES, this::enterKinds);
        world.restores().onApproval(this::onSheetApproved);
        if (world.choices().chance("walletRoutine", world.restores().usesSheet() ? 50 : 0)) {
            coin.setUsesPsbts(world.choices().chance("psbt", 40));
            world.addFault("consolidation", fault -> consolidate(false));
            world.addFault("booked-consolidation", fault -> consolidate(true));
            world.addFault("withdrawal", fault -> withdrawAndBook());
            world.addFault("unbooked-withdrawal", fault -> withdrawWitnessed());
            world.addFault("unbooked-withdrawal-while-down", this::withdrawUnwitnessed);
            world.addFault("cold-storage", this::sweep);
            if (!world.choices().isChosen("cluster") && !world.choices().isChosen("ownStorage")) {
                world.addFault("withdrawal-while-stopped", this::withdrawAndBookWhileStopped);
            }
        }
    }

    /** Returns the transaction that an issue is about, or nothing if it is about the wallet's total. */
    static Optional<Hash256> transactionOf(Issue outflow) {
        return outflow.actions("payout ignore").stream()
                .flatMap(action -> action.after("ignore").stream())
                .findFirst()
                .map(Hash256::ofDisplay);
    }

    /** Health names the oldest outflow, and gives the total of all. */
    private boolean reportsOnlyUnbooked(Issue outflow) {
        return transactionOf(outflow).filter(unbooked::contains).isPresent()
                && outflow.amount("atStake")
                        <= unbooked.stream().mapToLong(withdrawals::get).sum() + coin.stolen();
    }

    /** An unwitnessed send may be a lost payment if it looks like one, or if a customer may have given a new address since. */
    private List<Hash256> mayHoldPayouts() {
        return coin.usesPsbts() || world.choices().isChosen("names")
                ? unbooked.stream().filter(unwitnessed::contains).toList()
                : List.of();
    }

    private void onBooked(Hash256 txid) {
        bookings.add(txid);
        if (!unbooked.remove(txid) && !withdrawals.containsKey(txid)) {
            coin.setFeeBooked(txid, true);
        }
    }

    private void loseBookings() {
        expectsHold = false;
        while (!bookings.lost().isEmpty()) {
            Hash256 txid = bookings.lost().remove();
            if (withdrawals.containsKey(txid)) {
                unbooked.add(txid);
            } else {
                coin.setFeeBooked(txid, false);
            }
        }
    }

    private void requireHold() {
        if (expectsHold) {
            expectsHold = false;
            world.requireHold("a send is neither witnessed nor booked");
        }
    }

    /** Only the operator's records tell a withdrawal from a sweep, or from a payment if it has the pool's format. */
    private void enterKinds(SheetDraft sheet) {
        for (Reconciliation.Transaction transaction : sheet.shown().transactions()) {
            coin.purposeOf(Hash256.ofDisplay(transaction.txid()))
                    .map(purpose -> purpose == Purpose.WITHDRAWAL ? Kind.WITHDRAWAL : Kind.TRANSFER)
                    .filter(kind -> kind != transaction.kind())
                    .ifPresent(kind -> sheet.setKind(transaction.txid(), kind));
        }
    }

    /** A sheet books the withdrawals of the lost period, and the fees of its transfers. */
    private void onSheetApproved(SheetDraft sheet) {
        for (Reconciliation.Transaction transaction : sheet.shown().transactions()) {
            Hash256 txid = Hash256.ofDisplay(transaction.txid());
            if (coin.purposeOf(txid).isPresent()) {
                world.note("the sheet has the operator's transaction as " + transaction.kind());
                onBooked(txid);
            }
        }
    }

    private Treasury treasury() {
        return world.poolCoin(coin).treasury();
    }

    /** Routine work waits until the pool's money is in order, and it has earned the transaction fee. */
    private boolean isGoodTime() {
        boolean isGood = world.poolCoin(coin).payouts().isPresent()
                && world.isReachable(coin)
                && !coin.isCongested()
                && !coin.isCatchingUp()
                && Issue.of(world.host().health()).stream()
                        .noneMatch(issue -> issue.component().matches("(payments|blocks|restore|outcomes/funds).*"))
                && withdrawable() > 4 * FEE;
        if (!isGood) {
            world.note("the operator leaves the wallet alone");
        }
        return isGood;
    }

    private long withdrawable() {
        return treasury().withdrawable().join();
    }

    private void consolidate(boolean booksFee) {
        if (isGoodTime()) {
            coin.spendAsOperator(Purpose.CONSOLIDATION, 0).ifPresent(txid -> {
                world.note("the operator consolidates the wallet");
                if (booksFee) {
                    book(txid, new Withdrawal(Withdrawal.FEE_ACCOUNT, FEE, "consolidation", txid.toString()));
                }
            });
        }
    }

    /** @param amount with the transaction's fee */
    private Optional<Hash256> withdraw(long amount) {
        Optional<Hash256> sent = coin.spendAsOperator(Purpose.WITHDRAWAL, amount - FEE);
        sent.ifPresent(txid -> {
            world.note("the operator withdraws " + amount + " in " + txid);
            withdrawals.put(txid, amount);
            unbooked.add(txid);
        });
        return sent;
    }

    private void withdrawAndBook() {
        if (isGoodTime()) {
            long amount = withdrawable();
            withdraw(amount).ifPresent(txid -> book(txid, new Withdrawal(Withdrawal.FEE_ACCOUNT, amount, "profit")));
        }
    }

    private void withdrawAndBookWhileStopped(SplittableRandom fault) {
        if (isGoodTime()) {
            long amount = withdrawable();
            stop(fault);
            withdraw(amount).ifPresent(txid -> {
                String[] booking = {"ledger", "withdraw", "--amount", String.valueOf(amount), "--reason", "profit"};
                world.time().runWithTimers(() -> world.host().command(booking));
                onBooked(txid);
            });
        }
    }

    private void withdrawWitnessed() {
        if (isGoodTime()) {
            withdraw(withdrawable()).ifPresent(txid -> awaitFirstSight());
        }
    }

    /** In a cluster, the kill makes this a send during a failover. */
    private void withdrawUnwitnessed(SplittableRandom fault) {
        if (isGoodTime()) {
            long amount = withdrawable();
            boolean mayBePayment = coin.usesPsbts() || world.hasPayoutAddresses();
            if (world.choices().isChosen("cluster") || fault.nextBoolean()) {
                world.host().kill();
            } else {
                stop(fault);
            }
            withdraw(amount).ifPresent(txid -> {
                unwitnessed.add(txid);
                expectsHold = mayBePayment;
            });
        }
    }

    /** Declaring cold storage needs a restart, so the coins are sent while the pool is stopped. */
    private void sweep(SplittableRandom fault) {
        if (isGoodTime()) {
            long amount = withdrawable() / 2;
            stop(fault);
            coin.spendAsOperator(Purpose.COLD_STORAGE, amount).ifPresent(txid -> {
                world.note("the operator sweeps " + amount + " to cold storage in " + txid);
                coldStorage += amount;
                world.settings().section("payments").put("coldStorage", coldStorage);
            });
        }
    }

    private void stop(SplittableRandom fault) {
        world.host().stop();
        world.keepDown(fault.nextInt(1, World.STEPS_PER_HOUR));
    }

    /** A step is ten minutes long, and a real pool would look within the first. */
    private void awaitFirstSight() {
        world.time()
                .runWithTimers(() -> world.poolCoin(coin)
                        .payouts()
                        .orElseThrow()
                        .inspect(access -> {
                            access.classifySends();
                            return true;
                        })
                        .join());
    }

    private void book(Hash256 txid, Withdrawal withdrawal) {
        if (world.operator().attempt(() -> treasury().withdraw(withdrawal))) {
            onBooked(txid);
        }
    }

    /** Returns false if no withdrawal can be among the held transactions, so that {@code payout book} may take them all. */
    private boolean bookHeldWithdrawal(Issue issue) {
        List<Hash256> held = mayHoldPayouts();
        if (held.isEmpty()
                || !world.coinOf(issue).equals(coin)
                || world.restores().awaitsSheet(coin)) {
            return false;
        }
        world.operator().attempt(() -> {
            if (!pasteBooking(issue)) {
                explainFromOwnRecords(held.get(0));
            }
        });
        return true;
    }

    /** Health prints a booking only for the oldest transaction, and only if {@code pool:fee} covers it. */
    private void explainFromOwnRecords(Hash256 txid) {
        world.note("the operator explains " + txid + " from its own records");
        if (treasury().finances().join().fees() >= withdrawals.get(txid)) {
            treasury()
                    .withdraw(new Withdrawal(Withdrawal.FEE_ACCOUNT, withdrawals.get(txid), "profit", txid.toString()));
            onBooked(txid);
        } else {
            unwitnessed.remove(txid);
            treasury().ignore(txid, "own withdrawal");
        }
    }

    /** A theft is only acknowledged here. {@link Funds} deals with what the wallet then lacks. */
    private void explainOutflow(Issue issue) {
        if (!pasteBooking(issue)) {
            transactionOf(issue).ifPresent(txid -> {
                world.note("the operator runs payout ignore " + txid);
                treasury().ignore(txid, "reviewed");
            });
        }
    }

    /** Returns false if the issue offers no booking of one of the operator's withdrawals. */
    private boolean pasteBooking(Issue issue) {
        for (Action booking : issue.actions("ledger withdraw")) {
            String reference = booking.after("--reference").orElse("");
            for (Hash256 txid : withdrawals.keySet()) {
                if (reference.startsWith(txid.toString())) {
                    world.note("the operator runs " + booking);
                    long amount = Long.parseLong(booking.after("--amount").orElseThrow());
                    String account = booking.after("--from").orElse(Withdrawal.FEE_ACCOUNT);
                    treasury().withdraw(new Withdrawal(account, amount, "profit", reference));
                    if (amount == withdrawals.get(txid)) {
                        onBooked(txid);
                    }
                    return true;
                }
            }
        }
        return false;
    }
}
