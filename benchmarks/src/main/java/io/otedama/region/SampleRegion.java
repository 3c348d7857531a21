package io.otedama.region;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.BootRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A regional server without miners: it journals generated shares and runs the real exporter on them. Not thread-safe. */
public final class SampleRegion implements AutoCloseable {
    /** The shares of a full batch. */
    public static final int BATCH_SHARES = BatchEncoder.MAX_ENTRIES;

    private static final long JOB = 1;
    private static final long SUBSIDY = 312_500_000;
    private static final long FEES = 5_000_000;
    private static final int RECORD_BYTES = 2_048;

    private final ServerConfig config;
    private final SharedSettings settings;
    private final ShareJournal journal;
    private final List<SampleWorker> workers;
    private final long run;
    private final SplittableRandom random;
    private final JournalExport export;
    private final ByteBuffer bytes = LittleEndian.bytes(RECORD_BYTES);
    private int loggedIn;
    private long messages;
    private long shares;
    private double work;

    /** A worker, which mines at one difficulty. */
    public record SampleWorker(String name, String account, ShareTarget target) {}

    /**
     * Fetches the settings from the running main pool, and starts a run.
     *
     * @param directory for the journal
     */
    public SampleRegion(ServerConfig config, Path directory, List<SampleWorker> workers) {
        this.config = config;
        this.workers = workers;
        this.random = new SplittableRandom(config.name().hashCode());
        try (MainPoolLink link = connect(config)) {
            settings = link.settings();
            run = link.run();
        }
        journal = FileJournal.open(directory, JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM));
        journalStart();
        try (Accounting ledger = new Accounting(journal)) {
            JournalScan.withoutShares(journal, 1, ledger::apply);
            export = new JournalExport(journal, ledger);
        }
    }

    /** Returns a link that has the main pool's settings. */
    public static MainPoolLink connect(ServerConfig config) {
        MainPoolLink link = MainPoolLink.open(config, PoolClock.system());
        if (link.awaitSettings(Duration.ofMinutes(1)).isEmpty()) {
            String detail = link.transportHealth().detail();
            link.close();
            throw new IllegalStateException(
                    "the main pool has not replied for a minute (" + detail + "); check --kafka");
        }
        return link;
    }

    private void journalStart() {
        long now = System.currentTimeMillis();
        journal.append(new BootRecord().encode(bytes, now, 1, settings.chainId(), "otedama"));
        journal.append(RegionNoteRecord.of(
                now,
                RegionNoteRecord.Kind.RUN_STARTED,
                config.name(),
                new RegionNoteRecord.Span(run, 1, settings.ledger(), 0)));
        PlainJob job = new PlainJob(JOB, Hash256.ZERO, MockNodeConfig.DIFFICULTY_1_BITS);
        journal.append(new JobRecord().encode(bytes, now, job, SUBSIDY + FEES, SUBSIDY, 0));
        journal.flush();
    }

    /** Journals {@link #BATCH_SHARES} shares, and returns the signed messages that carry them. */
    public List<byte[]> mine() {
        long now = System.currentTimeMillis();
        journalShares(now);
        ServerReport report =
                new ServerReport(settings.chainId(), Hash256.ZERO, 0, workers.size(), 0, shares, work, "");
        List<byte[]> signed = new ArrayList<>();
        while (export.position() <= journal.durableSequence()) {
            export.fill();
            // The main pool is in its first boot, whose number identifies its ledger.
            ServerMessage message = new ServerMessage(
                    new ServerMessage.Stamp(run, ++messages, now),
                    settings.ledger(),
                    List.of(),
                    export.take(report, now));
            signed.add(Envelope.TO_MAIN.seal(config.name(), config.key(), message::write));
        }
        return signed;
    }

    private void journalShares(long now) {
        ShareRecord share = new ShareRecord();
        byte[] hash = new byte[Hash256.BYTES];
        for (int i = 0; i < BATCH_SHARES; i++) {
            int id = loggedIn < workers.size() ? logIn(now) : 1 + random.nextInt(loggedIn);
            ShareTarget target = workers.get(id - 1).target();
            random.nextBytes(hash);
            journal.append(share.encode(bytes, now, JOB, id, 0, hash, target, MockNodeConfig.DIFFICULTY_1_BITS));
            work += (double) share.workLo();
            shares++;
        }
        journal.flush();
    }

    private int logIn(long now) {
        SampleWorker worker = workers.get(loggedIn++);
        journal.append(new WorkerRecord().encode(bytes, now, loggedIn, worker.name(), worker.account()));
        return loggedIn;
    }

    @Override
    public void close() {
        export.close();
        journal.close();
    }
}
