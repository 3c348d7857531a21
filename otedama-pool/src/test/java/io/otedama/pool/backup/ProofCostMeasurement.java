package io.otedama.pool.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.LittleEndian;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.storage.growth.SteadyPool;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what the backup's proof costs a pool of 1,000 miners whose journal is a month old: the restore of a base, an hour
 * of its log, and a whole cycle of the rotation. Run it with {@code ./mvnw -Pgrowth-test test -pl otedama-pool -am
 * -Dtest=ProofCostMeasurement}. It needs 7 GB of disk space.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.GROWTH)
class ProofCostMeasurement {
    private static final int DAYS = Integer.getInteger("proof.days", 30);
    private static final int UPLOADS_PER_HOUR = 360;
    private static final int SHARES_PER_UPLOAD = 2_000;
    private static final int HASH_OFFSET = 40;

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong downloadedBytes = new AtomicLong();
    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path data;

    @TempDir
    Path directory;

    @Test
    void measuresProofOfAMonthsJournal() throws Throwable {
        Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(DAYS));
        new SteadyPool(data, 1_000, start.toEpochMilli()).growTo(DAYS);
        ObservedTarget target = new ObservedTarget(directory);
        target.after = request -> {
            requests.incrementAndGet();
            if (request.startsWith("get ")) {
                downloadedBytes.addAndGet(Files.size(directory.resolve(request.substring("get ".length()))));
            }
        };
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults());
                BackupStore store = new BackupStore(target, JournalWriter.KEY);
                LogWriter log = new LogWriter(store, journal, data)) {
            mineForAnHour(journal, () -> {}); // The longest time since a snapshot.
            log.claim(false, new WriterWatch(store, Duration.ZERO, false));
            Base base =
                    new BaseUpload(store, data, List.of(), new HashSet<>()).run(0, log.upload(record -> {}), journal);
            store.put(base.objectName(), base.encode());
            BackupProof proof = new BackupProof(store, journal, data, null, PoolClock.system());

            measure(
                    "proof of a new base",
                    () -> assertThat(proof.run(base, log.end())).isTrue());
            for (int hour = 1; hour <= 3; hour++) {
                mineForAnHour(journal, () -> log.upload(record -> {}));
                measure(
                        "proof after hour " + hour,
                        () -> assertThat(proof.run(base, log.end())).isTrue());
            }
            Rotation rotation = new Rotation(store, PoolClock.system());
            measure("rotation of the chunks, 512 hours", () -> {
                for (int turn = 0; turn < Rotation.LONGEST_CYCLE; turn++) {
                    rotation.readNext(base, List.of());
                }
            });
        }
    }

    /** Repeats the latest shares with new hashes, because those in archives are cut and would compress too well. */
    private void mineForAnHour(FileJournal journal, Executable afterInterval) throws Throwable {
        ByteBuffer bytes = LittleEndian.bytes(RecordView.MAX_BYTES);
        RecordView share = new RecordView();
        byte[] hash = new byte[26]; // The rest is zero at an ASIC's difficulty.
        try (JournalCursor earlier =
                journal.readFrom(journal.durableSequence() - UPLOADS_PER_HOUR * SHARES_PER_UPLOAD)) {
            for (int upload = 0; upload < UPLOADS_PER_HOUR; upload++) {
                for (int i = 0; i < SHARES_PER_UPLOAD && earlier.next(); i++) {
                    if (earlier.record().type() == RecordType.SHARE) {
                        earlier.record().copyTo(bytes, 0, 0);
                        random.nextBytes(hash);
                        journal.append(share.wrap(bytes.put(HASH_OFFSET, hash), 0));
                    }
                }
                journal.flush();
                afterInterval.execute();
            }
        }
    }

    private void measure(String label, Executable work) throws Throwable {
        requests.set(0);
        downloadedBytes.set(0);
        Duration before = cpuTime();
        work.execute();
        System.out.printf(
                Locale.ROOT,
                "%-40s %7.1f s of CPU %7d requests %9.1f MiB%n",
                label,
                cpuTime().minus(before).toMillis() / 1e3,
                requests.get(),
                downloadedBytes.get() / (double) (1 << 20));
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
