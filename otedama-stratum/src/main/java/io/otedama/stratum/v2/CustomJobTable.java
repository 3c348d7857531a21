package io.otedama.stratum.v2;

import io.otedama.job.Job;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The recent custom jobs of one connection's channels, which are charged to that connection. Confined to the event loop. */
final class CustomJobTable {
    /** The number of recent custom jobs to keep for a channel; a miner that sends more has moved on from the oldest. */
    static final int MAX_JOBS = 16;

    /** A job without its coinbase outputs, and with the longest merkle branch. */
    static final int JOB_BYTES = 3 * 1_024;

    private static final int CHANNEL_BYTES = 256;

    /** The jobs of each channel, oldest first. */
    private final Map<MiningChannel, List<Entry>> byChannel = new HashMap<>();

    private final Lease memory;
    private long jobBytes;

    /** A job that the channels of a group share. */
    private static final class Entry {
        final long id;
        final Job job;
        final long bytes;
        int channels;

        Entry(long id, Job job, long bytes) {
            this.id = id;
            this.job = job;
            this.bytes = bytes;
        }
    }

    CustomJobTable(Client payer) {
        this.memory = payer.lease();
    }

    /**
     * Adds a job to these channels, or returns false if the budget has no room for it.
     *
     * @param coinbaseBytes the size of the coinbases that the job keeps in memory
     */
    boolean add(List<MiningChannel> channels, long id, Job job, int coinbaseBytes) {
        Entry entry = new Entry(id, job, (long) JOB_BYTES + coinbaseBytes);
        if (!memory.request(heldBytes() + entry.bytes + (long) CHANNEL_BYTES * channels.size())) {
            return false;
        }
        jobBytes += entry.bytes;
        entry.channels = channels.size();
        for (MiningChannel channel : channels) {
            List<Entry> jobs = byChannel.computeIfAbsent(channel, key -> new ArrayList<>(MAX_JOBS));
            if (jobs.size() == MAX_JOBS) {
                release(jobs.remove(0));
            }
            jobs.add(entry);
        }
        memory.resize(heldBytes());
        return true;
    }

    private long heldBytes() {
        return jobBytes + (long) CHANNEL_BYTES * byChannel.size();
    }

    private void release(Entry entry) {
        if (--entry.channels == 0) {
            jobBytes -= entry.bytes;
        }
    }

    /** Returns null if the channel has no such job. Allocates nothing. */
    @Nullable
    Job find(MiningChannel channel, long id) {
        List<Entry> jobs = byChannel.getOrDefault(channel, List.of());
        for (int i = jobs.size() - 1; i >= 0; i--) {
            if (jobs.get(i).id == id) {
                return jobs.get(i).job;
            }
        }
        return null;
    }

    void onChannelClosed(MiningChannel channel) {
        List<Entry> jobs = byChannel.remove(channel);
        if (jobs != null) {
            jobs.forEach(this::release);
            memory.resize(heldBytes());
        }
    }

    /** Call when the connection has closed. */
    void close() {
        memory.release();
    }
}
