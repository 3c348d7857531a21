package io.otedama.watch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.contract.internal.Seeds;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.job.Job;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.ProxiedWorkers;
import io.otedama.session.ReplyQueue;
import io.otedama.session.SessionTerms;
import io.otedama.session.VardiffConfig;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A farm of equal workers behind one proxy, with a real session, vardiff and silence watch in virtual time. */
class ProxiedFarmTest implements MinerConnection {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final List<JobVariant> COINBASES =
            List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1]));

    /** Each worker's difficulty-1 shares per second, about 200 TH/s. */
    private static final double SPEED = 47_000;

    /** How long the farm keeps mining the previous job. */
    private static final int JOB_DELAY_SECONDS = 3;

    private final SplittableRandom random = new SplittableRandom(Seeds.of(ProxiedFarmTest.class));
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final WorkerTable workers = new WorkerTable(100_000);
    private final Queue<PoolEvent> events = new ConcurrentLinkedQueue<>();
    private final EventBus bus = new EventBus((where, error, isFatal) -> {});
    private final FleetWatch watch = new FleetWatch(workers, Duration.ofMinutes(10), () -> true, bus, clock);
    private final ReplyQueue replies = new ReplyQueue(2, () -> {});
    private final SessionTerms terms = new SessionTerms(
            new PoissonVardiff(VardiffConfig.defaults()),
            1,
            Difficulty.ONE,
            Difficulty.MAX,
            0,
            4,
            8,
            MinerAuthenticator.everybody(),
            workers,
            clock,
            () -> {});
    private final List<ByteBuffer> names = IntStream.range(0, ProxiedWorkers.MAX_NAMES)
            .mapToObj(i -> StandardCharsets.UTF_8.encode("rig" + i))
            .toList();

    private MinerSession session;
    private ShareTarget target;
    private long seconds;
    private long jobSentAt;
    private double peakRate;
    private long allocatedBytes;

    @AfterEach
    void stop() {
        watch.close();
        bus.close();
    }

    @Test
    @Tag(Tags.SLOW)
    void inADayOnlyTheStoppedOneOf200WorkersIsReportedSilent() {
        bus.add(events::add);
        watch.recall(List.of(), 0);
        for (int hour = 0; hour < 24; hour++) {
            int running = hour < 13 ? 200 : 199;
            if (hour % 6 == 0) {
                connect(running, "");
            }
            reportHashrate(running);
            assertThat(mine(running, 60) / running)
                    .as("shares per worker and minute")
                    .isBetween(2.0, 6.0);
            if (hour == 14) {
                assertThat(workers.find("farm.rig199").isInUse())
                        .as("held after two idle hours")
                        .isFalse();
            }
        }
        bus.close();

        assertThat(events)
                .singleElement()
                .isInstanceOfSatisfying(
                        PoolEvent.WorkerSilent.class,
                        silent -> assertThat(silent.worker()).isEqualTo("farm.rig199"));
    }

    @Test
    @Tag(Tags.SLOW)
    void theLargestFarmStaysWithinTheRateLimitThroughAPause() {
        connect(names.size(), "");
        mine(names.size(), 10);
        assertThat(workers.size()).isEqualTo(1 + names.size());
        mine(0, 1);
        mine(names.size(), 5);

        assertThat(peakRate).isLessThan(1_000);
    }

    @Test
    void aLowRateLimitOverridesTheAim() {
        connect(200, "");
        session.limitShareRate(4);
        mine(200, 20);

        assertThat(mine(200, 60) / 60).isBetween(1.0, 4.0);
    }

    @Test
    void fewWorkersKeepTheUsualRate() {
        connect(2, "");

        assertThat(mine(2, 120)).isBetween(8.0, 26.0);
    }

    @Test
    void aFixedDifficultyStays() {
        connect(200, "d=33554432");
        mine(200, 30);

        assertThat(target.difficulty()).isEqualTo(Difficulty.of(33_554_432));
    }

    @Test
    void vardiffAllocatesNothingForKnownNames() {
        connect(200, "");
        mine(200, 30);
        allocatedBytes = 0;
        double shares = 60 * mine(200, 60);

        assertThat(allocatedBytes / shares).isLessThan(1);
    }

    private void connect(int running, String password) {
        if (session != null) {
            session.close();
        }
        session = new MinerSession(this, 1, terms);
        session.authorize("farm.proxy", password);
        session.limitShareRate(1_000);
        reportHashrate(running);
        sendJob();
        target = session.currentTarget();
    }

    /** Reports a rough estimate, as a proxy does whenever it adjusts a miner. */
    private void reportHashrate(int running) {
        session.nominalHashrate(BigInteger.valueOf((long) (running * SPEED * random.nextDouble(0.7, 1.4)))
                .shiftLeft(32));
    }

    /** Returns the shares per minute. */
    private double mine(int running, int minutes) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        double shares = 0;
        for (long end = seconds + 60L * minutes; seconds < end; ) {
            double rate = running * SPEED / target.difficulty().toBigDecimal().doubleValue();
            peakRate = Math.max(peakRate, rate);
            long before = threads.getCurrentThreadAllocatedBytes();
            for (double at = random.nextExponential(); at < rate; at += random.nextExponential()) {
                accept(names.get(random.nextInt(running)));
                shares++;
            }
            allocatedBytes += threads.getCurrentThreadAllocatedBytes() - before;
            nextSecond();
        }
        return shares / minutes;
    }

    private void accept(ByteBuffer name) {
        Worker worker = session.proxiedWorkers().admit(name);
        session.onShareQueued();
        worker.markJournaled(true);
        worker.statistics().accepted(clock.epochMillis(), 0, 1, 0x1702c070, false);
        replies.offer(session, 0, ShareVerdict.ACCEPTED, target);
        replies.drain();
    }

    private void nextSecond() {
        clock.advance(SECOND);
        if (++seconds % 5 == 0) {
            session.onTick();
        }
        if (seconds % 10 == 0) {
            watch.scan();
        }
        if (seconds - jobSentAt >= JOB_DELAY_SECONDS) {
            target = session.currentTarget();
            if (session.hasPendingDifficulty()) {
                sendJob();
            }
        }
    }

    private void sendJob() {
        jobSentAt = seconds;
        session.assign(Job.builder()
                .number(seconds + 1)
                .header(0x20000000, Hash256.ZERO, 0x1702c070, 100)
                .variants(COINBASES)
                .solutions(solution -> {})
                .build());
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {}

    @Override
    public void onVerdictsDelivered() {}
}
