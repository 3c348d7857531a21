package io.otedama.pool.signer.acceptance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.pool.drill.ShareAudit;
import io.otedama.pool.regions.ShareMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Miners of different speeds that keep submitting shares, reconnect by themselves, and never find a block. */
final class SteadyMiners implements AutoCloseable {
    private static final long PAUSE_MS = 50;

    private final List<ShareMiner> miners = new ArrayList<>();
    private final List<Set<Hash256>> acknowledged = new ArrayList<>();
    private final ScheduledExecutorService threads;

    SteadyMiners(int port, List<String> accounts) {
        threads = Executors.newScheduledThreadPool(accounts.size());
        for (String account : accounts) {
            Set<Hash256> shares = ConcurrentHashMap.newKeySet();
            ShareMiner miner = new ShareMiner(port, account, "x", new Sha256dProofOfWork(), shares::add);
            acknowledged.add(shares);
            miners.add(miner);
            var unused = threads.scheduleWithFixedDelay(miner::tryShare, 0, PAUSE_MS * miners.size(), MILLISECONDS);
        }
    }

    /** Waits until the pool has accepted new shares of every miner. */
    void awaitShares() {
        for (Set<Hash256> shares : acknowledged) {
            int before = shares.size();
            await().until(() -> shares.size() > before + 1);
        }
    }

    /** Asserts that a stopped pool's journal has every acknowledged share exactly once. */
    void assertAllAreIn(Path journal) {
        Set<Hash256> all = new HashSet<>();
        acknowledged.forEach(all::addAll);
        try (JournalReader reader = JournalReader.open(journal)) {
            assertThat(ShareAudit.of(reader, all)).isEqualTo(new ShareAudit(Set.of(), List.of()));
        }
    }

    /** Divides each reward by the shares of its round, without the pool's accounting. They must have one difficulty. */
    static Map<String, Long> proportionalEarnings(Path journal, Map<Hash256, Long> rewards) {
        Map<Integer, String> accounts = new HashMap<>();
        Map<String, Long> round = new HashMap<>();
        Map<String, Long> earned = new HashMap<>();
        try (JournalReader reader = JournalReader.open(journal);
                JournalCursor cursor = reader.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.WORKER) {
                    WorkerRecord worker = WorkerRecord.of(cursor.record());
                    accounts.put(worker.workerId(), worker.account());
                } else if (cursor.record().type() == RecordType.SHARE) {
                    ShareRecord share = ShareRecord.of(cursor.record());
                    round.merge(accounts.get(share.workerId()), 1L, Long::sum);
                    Long reward = rewards.get(share.headerHash());
                    if (reward != null) {
                        long total = SignerFixture.sum(round);
                        round.forEach((account, shares) -> earned.merge(account, reward * shares / total, Long::sum));
                        round.clear();
                    }
                }
            }
        }
        return earned;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        miners.forEach(ShareMiner::close);
    }
}
