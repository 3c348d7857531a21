package io.otedama.security;

import static io.otedama.security.GuardedNetwork.ip;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.event.PoolEvent;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * RULE 21: the guard bans by the behaviour of a connection and worker, never by a shared address or by a name that
 * others can use.
 */
class Rule21BansTest {
    private static final InetAddress FARM = ip("203.0.113.7");
    private static final InetAddress OTHER_ADDRESS = ip("198.51.100.9");

    private final GuardedNetwork net = new GuardedNetwork();
    private final Guard guard = net.guard;

    @Test
    void rule21PenaltiesEscalateStepByStep() {
        GuardedConnection connection = guard.open(FARM);
        GuardedWorker worker = connection.worker("alice");
        List<GuardStep> steps = new ArrayList<>();
        while (!steps.contains(GuardStep.BAN)) {
            GuardStep step = worker.onMisbehaviour(Misbehaviour.DUPLICATE_SHARE);
            if (step != GuardStep.NONE) {
                steps.add(step);
            }
        }
        assertThat(steps)
                .containsExactly(
                        GuardStep.WARN, GuardStep.RESEND_JOB, GuardStep.RECONNECT, GuardStep.DROP, GuardStep.BAN);
        assertThat(net.count("guard.steps.drop")).isEqualTo(1);
        assertThat(net.count("guard.bans")).isEqualTo(1);
        assertThat(net.events)
                .containsExactly(new PoolEvent.Banned(
                        net.clock.epochMillis(),
                        "203.0.113.7 alice",
                        net.clock.epochMillis() + 300_000,
                        "repeated misbehaviour, most recently DUPLICATE_SHARE"));
    }

    @Test
    void rule21OnlyTheBadWorkerBehindSharedAddressIsBanned() {
        List<GuardedWorker> workers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            workers.add(guard.open(FARM).worker("farm.rig" + i));
        }
        for (int round = 0; round < 60; round++) {
            net.advance(Duration.ofSeconds(5));
            for (int i = 1; i < 100; i++) {
                workers.get(i).onShare(net.clock.nanoTime());
                workers.get(i).onAccepted();
                workers.get(i).flush(net.clock.nanoTime());
            }
            workers.get(0).onMisbehaviour(Misbehaviour.DUPLICATE_SHARE);
        }
        assertThat(guard.bans(10)).extracting(ban -> ban.network()).containsExactly("203.0.113.7 farm.rig0");
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(guard.open(FARM).worker("farm.rig0")).isNull();
        assertThat(guard.open(FARM).refusal("farm.rig0")).contains("banned from this address for");
        assertThat(guard.open(FARM).worker("farm.rig1")).isNotNull();
    }

    @Test
    void rule21WorkerBanDoesNotApplyAtOtherAddresses() {
        net.misbehaveAsWorkerUntil(GuardStep.BAN, guard.open(FARM).worker("alice"), Misbehaviour.DUPLICATE_SHARE);
        assertThat(guard.open(FARM).worker("alice")).isNull();
        assertThat(guard.open(OTHER_ADDRESS).worker("alice")).isNotNull();
    }

    @Test
    void rule21ImpostorAtSameAddressCannotGetActiveWorkerBanned() {
        GuardedConnection honest = guard.open(FARM);
        GuardedWorker victim = honest.worker("rig");
        for (int attempt = 0; attempt < 10; attempt++) {
            submitAcceptedShare(victim);
            GuardedConnection intruder = guard.open(FARM);
            net.misbehaveAsWorkerUntil(GuardStep.DROP, intruder.worker("rig"), Misbehaviour.DUPLICATE_SHARE);
            assertThat(victim.onMisbehaviour(Misbehaviour.STALE_SHARE))
                    .isIn(GuardStep.NONE, GuardStep.WARN, GuardStep.RESEND_JOB);
            intruder.close(net.clock.nanoTime());
            assertThat(victim.onMisbehaviour(Misbehaviour.STALE_SHARE))
                    .as("alone again")
                    .isIn(GuardStep.NONE, GuardStep.WARN, GuardStep.RESEND_JOB);
            assertThat(honest.tick(net.clock.nanoTime())).isFalse();
            net.advance(Duration.ofMinutes(1));
        }
        assertThat(victim.isBanned()).isFalse();
        assertThat(guard.bans(10)).isEmpty();
        assertThat(guard.open(FARM).worker("rig")).isNotNull();
    }

    @Test
    void rule21ImpostorOnSharedConnectionIsBlockedOnThatConnectionOnly() {
        GuardedWorker victim = guard.open(FARM).worker("rig");
        submitAcceptedShare(victim);
        GuardedConnection proxy = guard.open(FARM);
        GuardedWorker good = proxy.worker("good");
        GuardedWorker intruder = proxy.worker("rig");
        for (int i = 0; i < 100; i++) {
            good.onAccepted();
        }
        net.misbehaveAsWorkerUntil(GuardStep.BAN, intruder, Misbehaviour.DUPLICATE_SHARE);
        assertThat(intruder.isBanned()).isTrue();
        net.advance(Duration.ofMinutes(5).minusMillis(1));
        assertThat(proxy.tick(0)).isFalse();
        assertThat(intruder.isBanned()).isTrue();
        assertThat(proxy.refusal("rig")).isEqualTo("worker is banned on this connection for 1 more minute");
        assertThat(good.isBanned()).isFalse();
        assertThat(victim.isBanned()).isFalse();
        assertThat(guard.bans(10)).isEmpty();
        net.advance(Duration.ofMillis(1));
        assertThat(proxy.tick(0)).isFalse();
        assertThat(intruder.isBanned()).as("no longer than by a first ban").isFalse();
        assertThat(proxy.refusal("rig")).isNull();
    }

    @Test
    void rule21WorkerOnSingleConnectionIsBannedDespiteOccasionalValidShares() {
        GuardedWorker worker = guard.open(FARM).worker("rig");
        boolean banned = false;
        for (int i = 0; i < 100 && !banned; i++) {
            submitAcceptedShare(worker);
            for (int j = 0; j < 5; j++) {
                banned |= worker.onMisbehaviour(Misbehaviour.DUPLICATE_SHARE) == GuardStep.BAN;
            }
        }
        assertThat(banned).isTrue();
        assertThat(guard.bans(10)).extracting(ban -> ban.network()).containsExactly("203.0.113.7 rig");
    }

    private void submitAcceptedShare(GuardedWorker worker) {
        worker.onAccepted();
        worker.flush(net.clock.nanoTime());
    }

    @Test
    void rule21GarbageBeforeLoginBansTheAddress() {
        int times = net.misbehaveAnonymouslyUntil(GuardStep.BAN, FARM, Misbehaviour.FAILED_HANDSHAKE);
        assertThat(times).isEqualTo(10);
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.BANNED);
        assertThat(guard.isBanned(FARM)).isTrue();
        assertThat(guard.admit(ip("203.0.113.8"))).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(net.count("guard.refused.banned")).isEqualTo(1);
    }

    /** cgminer retries its login every five seconds. */
    @Test
    void rule21MistypedUserNameCausesNoBan() {
        for (int i = 0; i < 720; i++) {
            GuardedConnection connection = guard.open(FARM);
            assertThat(connection.onMisbehaviour(Misbehaviour.FAILED_LOGIN)).isEqualTo(GuardStep.NONE);
            connection.close(net.clock.nanoTime());
            net.advance(Duration.ofSeconds(5));
        }
        assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.MALFORMED)).isEqualTo(GuardStep.NONE);
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(guard.standing("203.0.113.7").orElseThrow().events())
                .extracting(event -> event.kind() + event.times() + event.points())
                .contains("FAILED_LOGIN7200");
    }

    @Test
    void rule21FailedLoginsDoNotPenalizeOtherWorkersOnConnection() {
        GuardedConnection proxy = guard.open(FARM);
        GuardedWorker neighbour = proxy.worker("honest");
        for (int i = 0; i < 30; i++) {
            proxy.onFailedLogin();
        }
        assertThat(neighbour.isBanned()).isFalse();
        assertThat(guard.standing("203.0.113.7 honest").map(s -> s.score()).orElse(0L))
                .isZero();
    }

    /** A Bitaxe configured with the pool's previous key tries three times in 30 seconds. */
    @Test
    void rule21AbandonedHandshakesCauseNoBan() {
        for (int i = 0; i < 360; i++) {
            assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.ABANDONED_HANDSHAKE))
                    .isEqualTo(GuardStep.NONE);
            net.advance(Duration.ofSeconds(10));
        }
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(guard.admitHandshake(FARM)).isTrue();
    }

    @Test
    void rule21ConnectionThatGuessesUserNamesIsDropped() {
        GuardedConnection guesser = guard.open(FARM);
        GuardStep step = GuardStep.NONE;
        for (int i = 0; i < 40; i++) {
            step = guesser.onMisbehaviour(Misbehaviour.FAILED_LOGIN);
        }
        assertThat(step).isEqualTo(GuardStep.DROP);
    }

    @Test
    void rule21GarbageFromAddressWithActiveMinerOnlyClosesConnections() {
        GuardedWorker honest = guard.open(FARM).worker("honest");
        for (int i = 0; i < 200; i++) {
            if (i % 20 == 0) {
                honest.onAccepted();
                honest.flush(net.clock.nanoTime());
            }
            assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.MALFORMED)).isNotEqualTo(GuardStep.BAN);
        }
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
    }

    @Test
    void rule21ContinuedGarbageBansAddressAfterMiningStops() {
        GuardedWorker honest = guard.open(FARM).worker("honest");
        submitAcceptedShare(honest);
        for (int second = 0; second <= 600; second++) {
            GuardStep step = guard.onMisbehaviour(FARM, null, Misbehaviour.MALFORMED);
            assertThat(step).as("second %d", second).isNotEqualTo(GuardStep.BAN);
            net.advance(Duration.ofSeconds(1));
        }
        assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.MALFORMED)).isEqualTo(GuardStep.BAN);
        assertThat(guard.bans(10)).extracting(ban -> ban.network()).containsExactly("203.0.113.7");
    }

    @Test
    void rule21MinerGetsGracePeriodAfterBanCausedByNeighbour() {
        GuardedWorker rig = guard.open(FARM).worker("rig");
        submitAcceptedShare(rig);
        net.advance(Duration.ofMinutes(10).plusMillis(1));
        net.misbehaveAnonymouslyUntil(GuardStep.BAN, FARM, Misbehaviour.MALFORMED);
        net.advance(Duration.ofMinutes(5));
        assertGarbageBansNobody();
        net.advance(Duration.ofMinutes(9));
        assertGarbageBansNobody();
        submitAcceptedShare(rig);
        net.advance(Duration.ofMinutes(9));
        assertGarbageBansNobody();
        net.advance(Duration.ofMinutes(2));
        net.misbehaveAnonymouslyUntil(GuardStep.BAN, FARM, Misbehaviour.MALFORMED);
        assertThat(guard.bans(10)).hasSize(1).allMatch(ban -> ban.times() == 2);
        guard.unban("203.0.113.7");
        assertGarbageBansNobody();
    }

    private void assertGarbageBansNobody() {
        for (int i = 0; i < 100; i++) {
            assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.MALFORMED)).isNotEqualTo(GuardStep.BAN);
        }
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
    }

    @Test
    void rule21AddressWithMostlyBadWorkersAndNoAcceptedSharesIsBanned() {
        for (int i = 0; i < Guard.MIN_BAD_WORKERS; i++) {
            assertThat(guard.isBanned(FARM)).isFalse();
            GuardedWorker worker = guard.open(FARM).worker("name" + i);
            for (int j = 0; j < 60 && !guard.isBanned(FARM); j++) {
                worker.onMisbehaviour(Misbehaviour.DUPLICATE_SHARE);
            }
        }
        assertThat(guard.isBanned(FARM)).isTrue();
    }

    @Test
    void rule21AddressWithHalfGoodWorkersIsNotBanned() {
        for (int i = 0; i < 4; i++) {
            GuardedWorker beginner = guard.open(FARM).worker("beginner" + i);
            beginner.onShare(net.clock.nanoTime());
            beginner.flush(net.clock.nanoTime());
        }
        for (int i = 0; i < 4; i++) {
            net.misbehaveAsWorkerUntil(GuardStep.BAN, guard.open(FARM).worker("bad" + i), Misbehaviour.DUPLICATE_SHARE);
        }
        assertThat(guard.isBanned(FARM)).isFalse();
    }

    @Test
    void rule21IdleWorkerNamesDoNotShieldAddress() {
        GuardedConnection idle = guard.open(FARM);
        for (int i = 0; i < 61; i++) {
            idle.worker("idle" + i);
        }
        for (int i = 0; i < 3; i++) {
            net.misbehaveAsWorkerUntil(GuardStep.BAN, guard.open(FARM).worker("bad" + i), Misbehaviour.DUPLICATE_SHARE);
        }
        assertThat(guard.isBanned(FARM)).isTrue();
    }

    @Test
    void rule21BadWorkerOnSharedConnectionIsRejectedWhileOthersContinue() {
        GuardedConnection proxy = guard.open(FARM);
        GuardedWorker good = proxy.worker("good");
        GuardedWorker bad = proxy.worker("bad");
        for (int i = 0; i < 49; i++) {
            good.onAccepted();
            good.onAccepted();
            GuardStep step = bad.onMisbehaviour(Misbehaviour.DUPLICATE_SHARE);
            assertThat(step).isIn(GuardStep.NONE, GuardStep.WARN, GuardStep.RESEND_JOB);
        }
        assertThat(bad.onMisbehaviour(Misbehaviour.DUPLICATE_SHARE)).isEqualTo(GuardStep.BAN);
        assertThat(bad.isBanned()).isTrue();
        assertThat(good.isBanned()).isFalse();
        assertThat(proxy.hasWelcomeWorkers()).isTrue();
        assertThat(proxy.tick(net.clock.nanoTime())).isFalse();
        assertThat(proxy.worker("bad")).isNull();
        assertThat(proxy.worker("good")).isSameAs(good);
    }

    @Test
    void rule21OtherConnectionsOfBannedWorkerCloseWithinOneTick() {
        GuardedConnection second = guard.open(FARM);
        second.worker("alice");
        assertThat(second.tick(0)).isFalse();
        net.misbehaveAsWorkerUntil(GuardStep.BAN, guard.open(FARM).worker("alice"), Misbehaviour.DUPLICATE_SHARE);
        assertThat(second.tick(0)).isTrue();
    }

    @Test
    void rule21BanBetweenAdmitAndOpenClosesConnection() {
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
        guard.ban("203.0.113.7", Duration.ofHours(1), "");
        assertThat(guard.open(FARM).tick(0)).isTrue();
    }

    @Test
    void rule21WorkerBanExpiresOnOpenConnection() {
        GuardedConnection proxy = guard.open(FARM);
        proxy.worker("good");
        GuardedWorker bad = proxy.worker("bad");
        net.misbehaveAsWorkerUntil(GuardStep.BAN, bad, Misbehaviour.DUPLICATE_SHARE);
        assertThat(proxy.tick(0)).isFalse();
        net.advance(Duration.ofMinutes(5).minusMillis(1));
        assertThat(proxy.tick(0)).isFalse();
        assertThat(bad.isBanned()).isTrue();
        net.advance(Duration.ofMillis(1));
        assertThat(proxy.tick(0)).isFalse();
        assertThat(bad.isBanned()).isFalse();
    }

    @Test
    void rule21ExemptNetworksAreConfigurableAndDefaultToLocalhost() {
        Guard defaultGuard = Guard.withDefaults(net.clock, net.metrics);
        InetAddress loopback = ip("127.0.0.1");
        for (int i = 0; i < 1_000; i++) {
            assertThat(defaultGuard.onMisbehaviour(loopback, null, Misbehaviour.OVERSIZED))
                    .isEqualTo(GuardStep.NONE);
        }
        assertThat(defaultGuard.isExempt(ip("::1"))).isTrue();
        assertThat(defaultGuard.isExempt(ip("127.0.0.2"))).isFalse();
        net.misbehaveAnonymouslyUntil(GuardStep.BAN, loopback, Misbehaviour.OVERSIZED);
        assertThat(guard.isBanned(loopback)).isTrue();
    }

    @Test
    void rule21HonestMinersAreNeverPenalized() {
        GuardedConnection connection = guard.open(FARM);
        GuardedWorker worker = connection.worker("honest");
        // Five percent stale shares, three duplicates after a reconnect, and ten low-difficulty shares after each
        // difficulty change.
        for (int share = 0; share < 20_000; share++) {
            net.advance(Duration.ofMillis(200));
            worker.onShare(net.clock.nanoTime());
            Misbehaviour kind = share % 20 == 0 ? Misbehaviour.STALE_SHARE : null;
            kind = share % 1_000 < 3 ? Misbehaviour.DUPLICATE_SHARE : kind;
            kind = share % 500 >= 490 ? Misbehaviour.LOW_DIFFICULTY_SHARE : kind;
            if (kind == null) {
                worker.onAccepted();
            } else {
                assertThat(worker.onMisbehaviour(kind)).as("share %d", share).isEqualTo(GuardStep.NONE);
            }
        }
    }
}
