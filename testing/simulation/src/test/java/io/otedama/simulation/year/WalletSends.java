package io.otedama.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.RegtestCoin.Purpose;
import io.otedama.simulation.world.World;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The operator's own transactions. Only a withdrawal that is left unbooked may be reported. */
final class WalletSends {
    private static final long FEE = RegtestCoin.OPERATOR_FEE;
    private static final long LEAST_AMOUNT = 10 * FEE;

    private final World world;
    private final Agenda agenda;
    private final Installation installation;
    private final WalletMoves moves;
    private final RegtestCoin coin;
    private final Set<String> unbooked = new HashSet<>();

    /** Those of the current step, which the pool may not have seen yet. */
    private final Set<String> fresh = new HashSet<>();

    /** Those that a start has followed at once, in a pool that must then hold its payouts. */
    private final Set<String> suspect = new HashSet<>();

    private boolean isBookedAhead;
    private long cold;

    WalletSends(World world, Agenda agenda, Installation installation, WalletMoves moves) {
        this.world = world;
        this.agenda = agenda;
        this.installation = installation;
        this.moves = moves;
        this.coin = (RegtestCoin) world.coin();
    }

    void install() {
        coin.setUsesPsbts(world.choices().chance("psbt", 40));
        world.on(World.Hook.STARTED, () -> {
            if (coin.usesPsbts() || world.hasPayoutAddresses()) {
                suspect.addAll(fresh);
            }
        });
        world.on(World.Hook.BEFORE_MINING, fresh::clear);
        agenda.offer(
                "consolidation",
                () -> spendable() >= LEAST_AMOUNT,
                random -> assertThat(coin.spendAsOperator(Purpose.CONSOLIDATION, 0))
                        .isPresent());
        offer("booked-consolidation", amount -> {
            Hash256 txid = coin.spendAsOperator(Purpose.CONSOLIDATION, 0).orElseThrow();
            book(FEE, "--reference", txid.toString());
            coin.setFeeBooked(txid, true);
        });
        offer("withdrawal", amount -> book(amount, "--reference", send(amount)));
        offerUnnamed("withdrawal-booked-first", amount -> {
            book(amount);
            isBookedAhead = true;
            agenda.after(0, () -> spendable() >= amount, () -> {
                send(amount);
                isBookedAhead = false;
            });
        });
        offer("unbooked-withdrawal", amount -> leaveUnbooked(send(amount)));
        offerUnnamed(
                "withdrawal-while-stopped",
                amount -> whileStopped(() -> {
                    send(amount);
                    book(amount);
                }));
        offer("unbooked-withdrawal-while-stopped", amount -> {
            whileStopped(() -> leaveUnbooked(send(amount)));
            if (coin.usesPsbts() || world.hasPayoutAddresses()) {
                world.requireHold("a send is neither witnessed nor booked");
            }
        });
        offerUnnamed("cold-storage", this::store);
        offerUnnamed("cold-storage-while-stopped", amount -> {
            world.host().stop();
            store(amount);
        });
        agenda.offer("cold-storage-return", () -> cold > 0 && !moves.isMoving(), random -> fetch());
        agenda.alarms()
                .declare(
                        HealthCode.FUNDS_OUTFLOW_UNBOOKED,
                        issue -> unbooked.stream().anyMatch(issue.detail()::contains),
                        issue -> {
                            installation.run(agenda.alarms().printedCommand(issue));
                            unbooked.removeIf(issue.detail()::contains);
                        });
        agenda.alarms()
                .declare(
                        HealthCode.PAYMENTS_UNBOOKED,
                        issue -> suspect.stream().anyMatch(issue.detail()::contains),
                        this::bookHeldWithdrawal);
    }

    /** The operator knows that the data directory is no old copy, and that the transaction paid no miner. */
    private void bookHeldWithdrawal(Issue issue) {
        assertThat(issue.actions("ledger withdraw"))
                .as("the bookings that %s offers", issue)
                .isNotEmpty();
        installation.run(issue.actions("ledger withdraw").get(0).words().toArray(String[]::new));
        unbooked.removeIf(issue.detail()::contains);
    }

    /** Offers an event that takes all the fees that the pool calls withdrawable, or a part of them. */
    private void offer(String kind, LongConsumer event) {
        agenda.offer(kind, () -> spare() >= 4 * LEAST_AMOUNT, random -> event.accept(spare() / random.nextInt(1, 5)));
    }

    /** A booking without a txid could rightly go to an earlier outflow, so the operator books those first. */
    private void offerUnnamed(String kind, LongConsumer event) {
        agenda.offer(
                kind,
                () -> unbooked.isEmpty() && spare() >= 4 * LEAST_AMOUNT,
                random -> event.accept(spare() / random.nextInt(1, 5)));
    }

    private long spare() {
        return isBookedAhead
                ? 0
                : Math.min(
                        spendable(),
                        world.poolCoin(coin).treasury().withdrawable().join());
    }

    private long spendable() {
        return moves.isMoving() ? 0 : coin.daemon().wallets().oldestCoins() - FEE;
    }

    private String send(long amountWithFee) {
        return send(Purpose.WITHDRAWAL, amountWithFee);
    }

    private String send(Purpose purpose, long amountWithFee) {
        String txid =
                coin.spendAsOperator(purpose, amountWithFee - FEE).orElseThrow().toString();
        world.note("the operator takes " + amountWithFee + " in " + txid);
        moves.signer().ifPresent(signer -> signer.onOutflow(txid));
        return txid;
    }

    private void book(long amount, String... options) {
        installation.run(Stream.concat(
                        Stream.of("ledger", "withdraw", "--amount", Installation.coins(amount), "--reason", "routine"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private void leaveUnbooked(String txid) {
        unbooked.add(txid);
        fresh.add(txid);
        world.on(
                World.Hook.FINISHED,
                () -> assertThat(unbooked)
                        .as("outflows that health never reported")
                        .doesNotContain(txid));
    }

    private void whileStopped(Runnable action) {
        world.host().stop();
        action.run();
        world.supervise();
    }

    private void store(long amountWithFee) {
        send(Purpose.COLD_STORAGE, amountWithFee);
        cold += amountWithFee - FEE;
        declareColdStorage();
    }

    private void fetch() {
        long amount = cold / 2;
        world.fundWallet(coin, amount);
        agenda.after(1, () -> {
            cold -= amount;
            declareColdStorage();
        });
    }

    private void declareColdStorage() {
        world.settings().section("payments").put("coldStorage", Installation.coins(cold));
        installation.apply();
    }
}
