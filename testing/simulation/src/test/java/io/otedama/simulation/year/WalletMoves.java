package io.otedama.simulation.year;

import io.otedama.health.HealthCode;
import io.otedama.payment.PaymentPolicy;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.Settings;
import io.otedama.simulation.world.Wallets;
import io.otedama.simulation.world.World;
import java.net.URI;
import java.util.Optional;
import java.util.SplittableRandom;

/** Pauses of the payouts, new addresses, and the moves of {@code docs/runbooks/upgrade.md} and {@code docs/guides/signer.md}. */
final class WalletMoves {
    private static final int CONFIRMATIONS = PaymentPolicy.defaults().confirmations();

    private final World world;
    private final Agenda agenda;
    private final Installation installation;
    private final Optional<SignerRoutine> signer;
    private final Settings settings;
    private final Wallets wallets;
    private boolean isPaused;
    private int pauseStep;
    private boolean isMoving;

    /** Null unless a move has begun, and the pool still pays from the old wallet. */
    private Move paying;

    private long advanced;

    /** What the operator has added to the wallets in all moves, which no account owns. */
    private long surplus;

    /** Null unless the pool is stopped while its coins move. */
    private Move swept;

    /** @param fundsOldWallet whether the operator advances the new wallet's rewards, instead of pausing at the first */
    private record Move(String path, boolean fundsOldWallet, int pauseSteps, boolean stopsPool) {}

    WalletMoves(World world, Agenda agenda, Installation installation, Optional<SignerRoutine> signer) {
        this.world = world;
        this.agenda = agenda;
        this.installation = installation;
        this.signer = signer;
        this.settings = world.settings();
        this.wallets = ((RegtestCoin) world.coin()).daemon().wallets();
    }

    void install() {
        world.on(World.Hook.STEP_ENDED, this::coverNewRewards);
        world.on(World.Hook.BEFORE_START, () -> {
            if (swept != null) {
                switchWallet(swept);
                swept = null;
                installation.run("check");
            }
        });
        agenda.alarms().declareIntended(HealthCode.PAYMENTS_PAUSED, () -> isPaused);
        // A pause keeps its code, and lists the signer's commands in its detail.
        signer.ifPresent(routine -> agenda.alarms()
                .declare(HealthCode.PAYMENTS_PAUSED, issue -> isPaused && routine.asksForMoves(issue), routine::move));
        // A balance is overdue after three intervals, and may have waited for one before the pause.
        int overdueSteps = 2 * world.paymentTerms(world.coin()).intervalSteps();
        agenda.alarms()
                .declareIntended(
                        HealthCode.OVERDUE_BALANCES, () -> isPaused && world.step() - pauseStep >= overdueSteps);
        agenda.offer("pause-payouts", () -> !isPaused && !isMoving, random -> {
            pause();
            agenda.after(anyDelay(random), this::resume);
        });
        agenda.offer(
                signer.isPresent() ? Agenda.MOVE_TO_SIGNER : "move-wallet",
                () -> !isPaused && !isMoving && !agenda.alarms().awaitsOperator(),
                this::beginMove);
        agenda.offer(
                installation.upstream().isPresent() ? "change-pays-to" : "change-pool-address",
                () -> !isMoving,
                random -> {
                    takeNewAddress(random.nextBoolean());
                    installation.apply();
                });
    }

    boolean isMoving() {
        return isMoving;
    }

    Optional<SignerRoutine> signer() {
        return signer;
    }

    private static int anyDelay(SplittableRandom random) {
        return random.nextInt(1, random.nextBoolean() ? 2 * World.STEPS_PER_HOUR : 2 * World.STEPS_PER_DAY);
    }

    private void pause() {
        isPaused = true;
        pauseStep = world.step();
        installation.run("payout", "hold", "--reason", "maintenance");
    }

    private Issue pauseIssue() {
        return agenda.alarms()
                .find(HealthCode.PAYMENTS_PAUSED)
                .orElseThrow(() -> new AssertionError("the pause has ended by itself"));
    }

    private void resume() {
        agenda.alarms().follow(pauseIssue());
        installation.run(agenda.alarms().printedCommand(pauseIssue()));
        isPaused = false;
    }

    /** @param isDelayed whether an upstream pays the former address once more */
    private void takeNewAddress(boolean isDelayed) {
        String address = world.coin().newWalletAddress();
        installation
                .upstream()
                .ifPresentOrElse(
                        upstream -> {
                            settings.sections("upstreams").get(0).put("paysTo", address);
                            upstream.setPaysTo(address, isDelayed);
                            signer.ifPresent(routine -> routine.addIncome(address));
                        },
                        () -> settings.set("address", address));
    }

    private void beginMove(SplittableRandom random) {
        isMoving = true;
        String path = wallets.create();
        settings.set("address", wallets.newAddress(path));
        settings.section("payments").put("externalAddress", true);
        installation.apply();
        Move move = new Move(path, random.nextBoolean(), anyDelay(random), random.nextBoolean());
        paying = move;
        advanced = 0;
        agenda.after(anyDelay(random), () -> stopPaying(move));
    }

    /** The old wallet cannot pay a reward that went to the new one, so the operator acts before that matures. */
    private void coverNewRewards() {
        long uncovered = paying == null ? 0 : wallets.holdings(paying.path) - advanced;
        if (uncovered > 0 && paying.fundsOldWallet) {
            world.note("the operator advances " + uncovered + " to the old wallet");
            world.fundWallet(world.coin(), uncovered);
            advanced += uncovered;
            surplus += uncovered;
        } else if (uncovered > 0) {
            stopPaying(paying);
            agenda.alarms().watch();
        }
    }

    private void stopPaying(Move move) {
        if (move.equals(paying)) {
            paying = null;
            pause();
            agenda.after(move.pauseSteps, this::isSettled, () -> moveCoins(move));
        }
    }

    private boolean isSettled() {
        return wallets.isSettled(CONFIRMATIONS)
                && world.host().pool().payouts().orElseThrow().status().openPayments() == 0;
    }

    /** Repeats itself until the old wallet stays empty, because an upstream may pay meanwhile. */
    private void moveCoins(Move move) {
        long earnedFees =
                world.poolCoin(world.coin()).treasury().finances().join().fees();
        // The pool must run to book what an upstream pays to the old wallet at midnight.
        if (move.stopsPool && world.step() % World.STEPS_PER_DAY + CONFIRMATIONS + 1 < World.STEPS_PER_DAY) {
            world.note("the operator stops the pool for the move");
            world.host().stop();
            long fee = sweep(move, earnedFees);
            // The new wallet does not know that fee, so the pool charges only what the wallet lacks.
            addSurplus(-Math.min(fee, surplus));
            swept = move;
            world.keepDown(CONFIRMATIONS + 1);
            agenda.after(0, this::finishMove);
        } else if (sweep(move, earnedFees) > 0) {
            agenda.after(CONFIRMATIONS, this::isSettled, () -> moveCoins(move));
        } else {
            world.host().stop();
            switchWallet(move);
            installation.apply();
            finishMove();
        }
    }

    /** Returns the fee; 0 if the old wallet is empty. */
    private long sweep(Move move, long earnedFees) {
        long fee = wallets.sweep((String) settings.get("address"));
        if (fee == 0) {
            return 0;
        }
        world.note("the operator sends the whole balance to the new wallet");
        if (earnedFees < fee) {
            world.coin().send(wallets.newAddress(move.path), fee);
            addSurplus(fee);
        }
        return fee;
    }

    private void addSurplus(long amount) {
        surplus += amount;
        world.addOutsideFunds(world.coin(), amount);
    }

    private void switchWallet(Move move) {
        wallets.select(move.path);
        if (installation.upstream().isPresent()) {
            takeNewAddress(false);
        }
        settings.section("payments").remove("externalAddress");
        signer.ifPresentOrElse(
                SignerRoutine::start,
                () -> settings.set(
                        "wallet",
                        URI.create((String) settings.get("wallet"))
                                .resolve(move.path)
                                .toString()));
    }

    private void finishMove() {
        resume();
        isMoving = false;
        world.note("the pool pays from its new wallet");
    }
}
