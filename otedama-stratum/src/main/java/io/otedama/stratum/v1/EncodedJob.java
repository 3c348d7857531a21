package io.otedama.stratum.v1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A job encoded as {@code mining.notify} lines: one per coinbase variant and {@code clean_jobs} value, shared by all
 * connections that use it. Lines for client classes are encoded in advance, the others (per-owner coinbases, a
 * connection's first job) on first use. Reference-counted, and usable by any thread that holds a reference.
 */
final class EncodedJob extends LoopJob {
    /**
     * The most that one job caches of per-owner lines, 1 MiB with a heap of 128 MiB. Further lines are encoded separately for each
     * connection.
     */
    static final long MAX_OWNER_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 128, 64L << 20);

    /** The heap of a cached line's buffer and entry. */
    private static final int ENTRY_BYTES = 256;

    private final ByteBufAllocator allocator;
    private final long maxOwnerBytes;
    private final AtomicLong ownerBytes = new AtomicLong();
    private final Map<JobVariant, ByteBuf> plainLines = new ConcurrentHashMap<>();
    private final Map<JobVariant, ByteBuf> cleanLines = new ConcurrentHashMap<>();

    EncodedJob(MiningJob job, ByteBufAllocator allocator, long maxOwnerBytes) {
        super(job);
        this.allocator = allocator;
        this.maxOwnerBytes = maxOwnerBytes;
        boolean newBlock = job.purpose() == MiningJob.Purpose.NEW_BLOCK;
        for (JobVariant variant : job.variants()) {
            line(variant, newBlock).release();
        }
    }

    /** Returns a retained view of the line. Writing it to a socket releases it. */
    ByteBuf line(JobVariant variant, boolean isClean) {
        Map<JobVariant, ByteBuf> lines = isClean ? cleanLines : plainLines;
        ByteBuf line = lines.get(variant);
        if (line == null) {
            if (!variant.owner().isEmpty() && ownerBytes.get() >= maxOwnerBytes) {
                return encode(variant, isClean);
            }
            line = lines.computeIfAbsent(variant, v -> encodeForCache(v, isClean));
        }
        return line.retainedDuplicate();
    }

    private ByteBuf encodeForCache(JobVariant variant, boolean isClean) {
        ByteBuf line = encode(variant, isClean);
        if (!variant.owner().isEmpty()) {
            ownerBytes.addAndGet((long) ENTRY_BYTES + line.capacity() + variant.coinbaseSuffix().length);
        }
        return line;
    }

    private ByteBuf encode(JobVariant variant, boolean isClean) {
        byte[] line = NotifyEncoder.job(job(), variant, isClean);
        return allocator.directBuffer(line.length, line.length).writeBytes(line);
    }

    @Override
    protected void deallocate() {
        plainLines.values().forEach(ByteBuf::release);
        cleanLines.values().forEach(ByteBuf::release);
    }
}
