package io.otedama.stratum.v1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A job encoded as {@code mining.notify} lines: one per coinbase variant and {@code clean_jobs} value, shared by all
 * connections that use it. Lines for client classes are encoded in advance, the others (per-owner coinbases, a
 * connection's first job) on first use. Reference-counted, and usable by any thread that holds a reference.
 */
final class EncodedJob extends LoopJob {
    /** The maximum number of cached lines. Further variants are encoded separately for each connection. */
    static final int MAX_LINES = 1 << 15;

    private final ByteBufAllocator allocator;
    private final int maxLines;
    private final Map<JobVariant, ByteBuf> plainLines = new ConcurrentHashMap<>();
    private final Map<JobVariant, ByteBuf> cleanLines = new ConcurrentHashMap<>();

    EncodedJob(MiningJob job, ByteBufAllocator allocator, int maxLines) {
        super(job);
        this.allocator = allocator;
        this.maxLines = maxLines;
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
            if (lines.size() >= maxLines) {
                return encode(variant, isClean);
            }
            line = lines.computeIfAbsent(variant, v -> encode(v, isClean));
        }
        return line.retainedDuplicate();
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
