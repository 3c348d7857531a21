package io.otedama.stratum.client;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A CPU miner for a client of either protocol and any {@link ProofOfWork}. It submits every hash that meets the share
 * target or the network target, and pauses while the client is disconnected or too many submits are pending.
 *
 * <p>The miner neither starts nor closes its client. The share multiplier of a {@link StratumClient} must be that
 * of the algorithm: {@link StratumClientBuilder#proofOfWork}. Methods may be called from any thread.
 */
@Internal
public final class CpuMiner implements AutoCloseable {
    private static final long CLOSE_WAIT_SECONDS = 10;

    private final MiningSource source;
    private final JobSlot slot = new JobSlot();
    private final MinerCounters counters;

    private final List<Thread> workers = new ArrayList<>();
    private final WorkListener listener = slot::set;

    private boolean started;
    private boolean closed;

    CpuMiner(CpuMinerBuilder settings) {
        source = settings.source;

        counters = new MinerCounters(Math.min(settings.maxOutstanding, source.maxOutstanding()), settings.maxAccepted);
        for (int i = 0; i < settings.threads; i++) {
            workers.add(Threads.of("cpu-miner-" + (i + 1), new MiningWorker(settings, i)));
        }
    }

    public static CpuMinerBuilder builder(MiningSource source, ProofOfWork proofOfWork) {
        return new CpuMinerBuilder(source, proofOfWork);
    }

    /** Starts the mining threads, which begin hashing as soon as the client has a job. Further calls have no effect. */
    public synchronized void start() {
        if (started || closed) {
            return;
        }
        started = true;
        source.addWorkListener(listener);
        slot.setIfEmpty(source.currentJob());
        workers.forEach(Thread::start);
    }

    /** Returns a snapshot of the miner's counters. */
    public MinerCounts counts() {
        return counters.snapshot();
    }

    /**
     * Stops mining and waits for the threads to exit. Responses to earlier submits are still counted while the client
     * is open.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        source.removeWorkListener(listener);
        slot.close();
        workers.forEach(Thread::interrupt);
        Threads.joinAll(workers, TimeUnit.SECONDS.toMillis(CLOSE_WAIT_SECONDS));
    }

    /**
     * One mining thread. The threads of a miner share each job by nonce: thread i of n takes i, i + n, i + 2n, …
     *
     * <pre>
     *   for each job:  for each extranonce2 (continues from job to job, so a repeated job is not mined twice):
     *                      for each choice of version bits (one, when rolling was not agreed):
     *                          for each nonce of this thread below the nonce span
     * </pre>
     *
     * A newer job is noticed before the next hash. When a job has nothing left to try, the thread waits for another.
     */
    private final class MiningWorker implements Runnable {
        private static final Log LOG = Log.of(CpuMiner.class);

        private final PowHasher hasher;
        private final HashThrottle throttle;
        private final int index;
        private final int threads;
        private final long nonceSpan;
        private final byte[][] headers;
        private final byte[][] hashes;

        private long nextExtranonce2;
        private int nextVersionBits;
        private int hashesSincePace;

        MiningWorker(CpuMinerBuilder settings, int index) {
            this.threads = settings.threads;
            this.nonceSpan = settings.nonceSpan;
            this.hasher = settings.proofOfWork.newHasher();
            this.headers = new byte[hasher.lanes()][BlockHeader.BYTES];
            this.hashes = new byte[hasher.lanes()][Hash256.BYTES];
            long rate = settings.hashesPerSecond / threads + (index < settings.hashesPerSecond % threads ? 1 : 0);
            this.throttle = new HashThrottle(rate, System::nanoTime, LockSupport::parkNanos);
            this.index = index;
        }

        @Override
        public void run() {
            try {
                JobSlot.Entry entry = slot.awaitNext(null);
                while (entry != null) {
                    throttle.restart();
                    mine(entry);
                    pace();
                    entry = slot.awaitNext(entry);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // The miner is being closed.
            } catch (RuntimeException e) {
                LOG.error("mining thread {} failed and has stopped", index, e);
            } finally {
                counters.hashes.add(hashesSincePace);
            }
        }

        private void mine(JobSlot.Entry entry) throws InterruptedException {
            WorkUnit unit = new WorkUnit(entry.job());
            long extranonceCount = unit.job().extranonceCount();
            for (long tried = 0; tried < extranonceCount; tried++) {
                unit.extranonce2(nextExtranonce2++);
                if (!rollVersions(entry, unit)) {
                    return;
                }
            }
        }

        /**
         * Tries every subset of the version mask, and returns false if a newer job has arrived. For a job without an
         * extranonce, it resumes where the previous job stopped, because the two may be the same work.
         */
        private boolean rollVersions(JobSlot.Entry entry, WorkUnit unit) throws InterruptedException {
            int mask = unit.job().versionMask();
            int first = unit.job().extranonceSize() == 0 ? nextVersionBits & mask : 0;
            int bits = first;
            do {
                unit.versionBits(bits);
                bits = (bits - mask) & mask;
                nextVersionBits = bits;
                if (!rollNonces(entry, unit)) {
                    return false;
                }
            } while (bits != first);
            return true;
        }

        private boolean rollNonces(JobSlot.Entry entry, WorkUnit unit) throws InterruptedException {
            Target shareTarget = unit.job().target();
            Target networkTarget = unit.job().networkTarget();
            long nonce = index;
            while (nonce < nonceSpan) {
                if (!slot.isCurrent(entry)) {
                    return false;
                }
                int lanes = headers.length;
                fillHeaders(unit, nonce);
                hasher.hashAll(headers, hashes, lanes);
                for (int i = 0; i < lanes; i++, nonce += threads) {
                    boolean isBlock = networkTarget.isMetBy(hashes[i], 0);
                    if (nonce < nonceSpan && (isBlock || shareTarget.isMetBy(hashes[i], 0))) {
                        unit.nonce((int) nonce);
                        submit(unit, isBlock);
                    }
                }
                hashesSincePace += lanes;
                if (hashesSincePace >= throttle.batchSize()) {
                    pace();
                }
            }
            return true;
        }

        /** Fills the header batch with this thread's next nonces, one for each hashing lane. */
        private void fillHeaders(WorkUnit unit, long firstNonce) {
            for (int i = 0; i < headers.length; i++) {
                unit.nonce((int) (firstNonce + (long) i * threads));
                System.arraycopy(unit.header(), 0, headers[i], 0, BlockHeader.BYTES);
            }
        }

        private void pace() {
            counters.hashes.add(hashesSincePace);
            throttle.pace(hashesSincePace);
            hashesSincePace = 0;
        }

        private void submit(WorkUnit unit, boolean isBlock) throws InterruptedException {
            if (isBlock) {
                counters.blocks.increment();
            }
            counters.beforeSubmit();
            source.submit(0, unit.job(), unit.extranonce2(), unit.time(), unit.nonce(), unit.versionBits(), counters);
        }
    }
}
