package io.otedama.upstream;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.job.Solution;
import io.otedama.security.detect.AlarmKind;
import io.otedama.session.ClientCensus;
import io.otedama.session.MinerSession;
import io.otedama.session.SessionTerms;
import io.otedama.session.StaticVardiff;
import io.otedama.session.VardiffPolicy;
import io.otedama.session.WorkerTable;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.testkit.VirtualClock;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A {@link SourceSwitch} with two scripted upstreams, in virtual time. */
abstract class SourceFixture {

    static final BigInteger TEN_PETAHASH = BigInteger.TEN.pow(16);

    final VirtualClock clock = new VirtualClock(1_800_000_000);
    final ScriptedUpstream a = new ScriptedUpstream(clock, 1);
    final ScriptedUpstream b = new ScriptedUpstream(clock, 2);
    final JobTable table = new JobTable(true);
    final List<Job> jobs = new ArrayList<>();
    final List<String> alarms = new ArrayList<>();
    final List<Solution> blocks = new ArrayList<>();
    BigInteger hashrate = TEN_PETAHASH;
    boolean difficultyUpdateRequested;
    BlockTemplate template;
    boolean ownPaused = true;
    final List<String> failovers = new ArrayList<>();
    ClientCensus miners;
    WorkSources config;
    SourceSwitch sources;

    void start(WorkSources all) {
        config = all;
        Host host = new Host();
        SourceContext context = new SourceContext(
                Network.BITCOIN_REGTEST,
                new UpstreamPool.Request(all.extranonceBytes(), 0x1fffe000, 1),
                table,
                job -> {
                    table.add(job);
                    jobs.add(job);
                },
                host,
                () -> hashrate,
                Duration.ofSeconds(30),
                clock,
                host,
                Difficulty.of(1_024),
                () -> Difficulty.ONE);
        sources = new SourceSwitch(all, context, miners, () -> {});
        sources.start();
        sources.step();
    }

    WorkSources primaryAndBackup() {
        return WorkSources.of(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2));
    }

    WorkSources weighted(int first, int second) {
        return WorkSources.of(
                WorkSource.of("a", a).withWeight(first), WorkSource.of("b", b).withWeight(second));
    }

    void advanceSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            sources.step();
        }
    }

    Job newestJob() {
        return table.newest();
    }

    String activeSource() {
        return newestJob().upstream().source();
    }

    SourceStatus firstSourceStatus() {
        return sources.statuses().get(0);
    }

    void forward(Job job, int shares) {
        for (int i = 0; i < shares; i++) {
            job.upstream().forward(new byte[config.layout().totalSize()], job.version(), 0, i, 0, 0);
        }
        sources.step();
    }

    void dropAndReconnectFirst() {
        a.listener.onDisconnected("closed");
        sources.step();
        a.sendNewWork(true);
        sources.step();
    }

    /** Makes the pool's own nodes supply a template for this height. */
    void nodeAt(int height) {
        template = BlockTemplate.builder()
                .height(height)
                .previousBlock(ScriptedUpstream.block(height))
                .bits(a.bits)
                .minTime(1_800_000_000)
                .curTime(1_800_000_000)
                .coinbaseValue(100)
                .build();
    }

    static String prefix(Job job) {
        return Hex.encode(job.variants().get(0).coinbasePrefix());
    }

    /** Returns a session at difficulty 65,536 that has been sent the newest job. */
    MinerSession session(String userAgent) {
        VardiffPolicy vardiff = new StaticVardiff(Difficulty.of(65_536));
        SessionTerms terms = new SessionTerms(
                        vardiff,
                        1,
                        Difficulty.ONE,
                        Difficulty.MAX,
                        0,
                        2,
                        4,
                        MinerAuthenticator.everybody(),
                        new WorkerTable(10),
                        clock,
                        () -> {})
                .on("sha256d");
        MinerSession session = new MinerSession(null, 0, terms);
        session.identify(userAgent);
        session.assign(newestJob());
        return session;
    }

    /** Stands in for the rest of the pool. */
    private final class Host implements OwnJobs, SourceObserver {
        private long number;

        @Override
        public BlockTemplate template() {
            return template;
        }

        @Override
        public void resume(Purpose purpose) {
            ownPaused = false;
            table.add(Job.builder()
                    .template(template)
                    .number(++number)
                    .purpose(purpose)
                    .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[0], new byte[0])))
                    .solutions(solution -> {})
                    .build());
        }

        @Override
        public void pause() {
            ownPaused = true;
        }

        @Override
        public boolean takeRedifficultyRequest() {
            boolean requested = difficultyUpdateRequested;
            difficultyUpdateRequested = false;
            return requested;
        }

        @Override
        public long takeJobNumber() {
            return ++number;
        }

        @Override
        public void onFailover(String source) {
            failovers.add(source);
        }

        @Override
        public void onBlock(String source, Solution solution) {
            blocks.add(solution);
        }

        @Override
        public void onVerdict(UpstreamVerdict verdict) {}

        @Override
        public void onAlarm(AlarmKind kind, String subject, String detail) {
            alarms.add(kind + " " + subject);
        }
    }
}
