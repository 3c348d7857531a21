package io.otedama.simulation.family;

import io.otedama.health.HealthCode;
import io.otedama.share.ShareVerdict;
import io.otedama.simulation.feature.Miners;
import io.otedama.simulation.oracle.JobValue;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Excuses;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.LuckBand;
import io.otedama.simulation.world.MinerConnection.Job;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A farm whose rigs send shares faster than the pool can verify them. As {@code docs/reference/miners.md} promises, the pool must
 * report that, and raise difficulties until it rejects no more shares.
 */
final class VerifierOverload implements Feature {
    private static final String FARM = "farm";
    private static final int RIGS = 10;

    /** The pool reads no more from a connection until one of them has its verdict. */
    private static final int MOST_SHARES_PER_BURST = 2;

    private static final long HASHES_PER_BURST = MOST_SHARES_PER_BURST * Miners.EASIEST_SHARE_WORK;
    private static final Duration TIME_PER_SHARE = Duration.ofSeconds(1);

    /** The pool learns from the first burst how slow verification is. */
    private static final int LEAST_BURSTS = 3;

    /** Too few for vardiff, which must not be the only remedy: it does nothing if there are simply too many miners. */
    private static final int MOST_BURSTS = 7;

    /** The real time that new jobs get to arrive after a burst. It doubles with each one, for the sake of a busy host. */
    private static final Duration JOB_WAIT = Duration.ofMillis(100);

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    private final FamilyCoin coin;
    private final List<Rig> rigs = new ArrayList<>();
    private World world;
    private int validators = 1;

    private static final class Rig {
        private final FamilyConnection connection;

        /** The hashes that it has computed since its last share. */
        private long hashes;

        Rig(FamilyConnection connection) {
            this.connection = connection;
        }

        Optional<Job> job() {
            try {
                return connection.job();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Sent(FamilyConnection connection, long work) {}

    VerifierOverload(FamilyCoin coin) {
        this.coin = coin;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.settings().section("pipeline").put("validators", validators);
        world.addFault("verifier-overload", fault -> overload());
        world.operator().on(HealthCode.VERIFICATION_OVERLOADED, issue -> {
            world.note("the operator adds a validator thread");
            world.settings().section("pipeline").put("validators", ++validators);
            world.restart();
        });
    }

    private void overload() {
        world.payees().add(FARM);
        world.excuses().allow("PIPELINE_FULL|VERIFICATION_OVERLOADED", World.STEPS_PER_HOUR);
        world.excuses().allow("^outcomes/credit", Excuses.AFTERMATH_STEPS);
        coin.verificationCost().set(TIME_PER_SHARE);
        try {
            if (world.isReachable(coin) && world.host().health().hasWork() && connect()) {
                mine();
            }
        } catch (IOException | UncheckedIOException e) {
            world.note("the farm is disconnected: " + e.getMessage());
        } finally {
            coin.verificationCost().set(Duration.ZERO);
            rigs.forEach(rig -> rig.connection.close());
            rigs.clear();
        }
    }

    /** Returns whether every rig has work. */
    private boolean connect() throws IOException {
        for (int i = 0; i < RIGS; i++) {
            rigs.add(new Rig(new FamilyConnection(world.host().stratumAddress(), coin.addressOf(FARM) + ".rig" + i)));
        }
        return SimulatedTime.waitFor(
                () -> rigs.stream().allMatch(rig -> rig.job().isPresent()), LONGEST_WAIT);
    }

    private void mine() throws IOException {
        for (int burst = 1; world.host().isUp(); burst++) {
            long workBefore = easiestShareWork();
            int dropped = burst();
            if (dropped > 0) {
                world.note("the pool is too busy for " + dropped + " shares of burst " + burst);
                checkOverloadIsHandled(burst);
                world.runTimers();
                SimulatedTime.waitFor(() -> easiestShareWork() > workBefore, JOB_WAIT.multipliedBy(1L << burst));
            } else if (burst >= LEAST_BURSTS) {
                return;
            }
        }
    }

    private void checkOverloadIsHandled(int burst) {
        if (world.host().isUp() && Issue.of(world.host().health()).isEmpty()) {
            throw new AssertionError("the pool rejects valid shares as overloaded, and health is UP");
        }
        if (burst >= MOST_BURSTS) {
            throw new AssertionError("the pool still rejects valid shares after " + burst
                    + " bursts; its easiest job asks" + " for " + easiestShareWork() + " hashes per share");
        }
    }

    private long easiestShareWork() {
        return rigs.stream()
                .mapToLong(rig -> rig.job().orElseThrow().shareWork())
                .min()
                .orElseThrow();
    }

    /** Returns how many shares the pool had no time for. All have one payee, so their order is of no concern. */
    private int burst() throws IOException {
        int dropped = 0;
        for (Sent share : sendAtOnce()) {
            Optional<String> rejection = share.connection.awaitRejection();
            if (rejection.isEmpty()) {
                world.oracle().share(FARM, share.work, new JobValue(coin.blockWork(), coin.subsidy(), 0));
            } else if (rejection.get().equals(ShareVerdict.OVERLOADED.message())) {
                dropped++;
            }
        }
        return dropped;
    }

    private List<Sent> sendAtOnce() throws IOException {
        VerificationCost cost = coin.verificationCost();
        long earlier = cost.arrivals();
        List<Sent> sent = new ArrayList<>();
        cost.setHeld(true);
        try {
            for (Rig rig : rigs) {
                long work = rig.job().orElseThrow().shareWork();
                rig.hashes += HASHES_PER_BURST;
                for (int i = 0; i < MOST_SHARES_PER_BURST && rig.hashes >= work; i++) {
                    rig.hashes -= work;
                    rig.connection.send(new LuckBand(work, coin.blockWork()));
                    sent.add(new Sent(rig.connection, work));
                }
            }
            SimulatedTime.waitFor(() -> cost.arrivals() - earlier >= sent.size(), LONGEST_WAIT);
        } finally {
            cost.setHeld(false);
        }
        return sent;
    }
}
