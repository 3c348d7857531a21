package io.otedama.storage.journal;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.ShareRecord;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Prints the size of an archive and how fast it is written and read. Arguments: {@code DIRECTORY [SHARES [whole]]}. Not
 * part of the build.
 */
final class ArchiveMeasurement {
    private static final int WORKERS = 1_000;
    private static final int BATCH = 512;
    private static final int SHARES_PER_JOB = 6_000;
    private static final int BITS = 0x17034219;

    private ArchiveMeasurement() {}

    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        int shares = args.length > 1 ? Integer.parseInt(args[1]) : 5_000_000;
        JournalConfig config = JournalConfig.defaults()
                .withDurability(Durability.OPERATING_SYSTEM)
                .withWholeHashes(args.length > 2);
        try (FileJournal journal = FileJournal.open(directory, config)) {
            write(journal, shares);
            print("journal", directory, read(journal));
            long startNanos = cpuNanos();
            journal.archiveNow(Long.MAX_VALUE);
            System.out.printf("archived in %.2f s of the processor%n", (cpuNanos() - startNanos) / 1e9);
            print("archive", directory, read(journal));
        }
        long startNanos = System.nanoTime();
        FileJournal.open(directory, config).close();
        System.out.printf("opened and closed in %.3f s%n", (System.nanoTime() - startNanos) / 1e9);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static void print(String label, Path directory, double seconds) {
        long bytes = 0;
        long shares = 0;
        try (JournalReader reader = JournalReader.open(directory)) {
            List<JournalSegment> closed = reader.segments();
            for (JournalSegment segment : closed.subList(0, closed.size() - 1)) {
                bytes += segment.bytes();
                shares = segment.lastSequence();
            }
        }
        System.out.printf(
                "%s: %.2f bytes a share in closed files; all read in %.2f s of the processor%n",
                label, (double) bytes / shares, seconds);
    }

    private static double read(FileJournal journal) {
        long startNanos = cpuNanos();
        long sum = 0;
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                sum += cursor.record().epochMillis();
            }
        }
        if (sum == 0) {
            throw new IllegalStateException("nothing was read");
        }
        return (cpuNanos() - startNanos) / 1e9;
    }

    /**
     * Writes the shares of a thousand miners with differing difficulties, each submitting a share every five seconds.
     */
    private static void write(FileJournal journal, int shares) {
        Random random = new Random(1);
        ByteBuffer bytes = ByteBuffer.allocate(ShareRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        ShareTarget[] targets = new ShareTarget[WORKERS];
        Arrays.setAll(targets, i -> ShareTarget.of(Difficulty.of(Integer.toString(1_000 * (1 + i % 90))), 1));
        double millis = 1_700_000_000_000.0;
        byte[] hash = new byte[Hash256.BYTES];
        for (int i = 0; i < shares; i++) {
            millis += -5 * Math.log(1 - random.nextDouble());
            random.nextBytes(hash);
            Arrays.fill(hash, Hash256.BYTES - 5, Hash256.BYTES, (byte) 0);
            int worker = random.nextInt(WORKERS);
            journal.append(new ShareRecord()
                    .encode(bytes, (long) millis, i / SHARES_PER_JOB, worker, 0, hash, targets[worker], BITS));
            if (i % BATCH == 0) {
                journal.flush();
            }
        }
        journal.flush();
    }
}
