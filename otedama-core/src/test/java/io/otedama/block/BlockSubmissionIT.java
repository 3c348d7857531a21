package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.metrics.LatencySnapshot;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 13: a block goes to every node at once, whatever else is slow or broken. */
class BlockSubmissionIT {
    @TempDir
    Path directory;

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final CountDownLatch release = new CountDownLatch(1);
    private final BlockRecorder recorder = new BlockRecorder();
    private final List<BlockSubmitter> nodes = new ArrayList<>();
    private final InMemoryMetrics metrics = new InMemoryMetrics();
    private BlockSubmission submission;

    @AfterEach
    void close() {
        release.countDown();
        if (submission != null) {
            submission.close();
        }
    }

    private Node node(String name) {
        Node node = new Node(name);
        nodes.add(node);
        return node;
    }

    private void open(Path blocks, BlockListener listener) {
        submission = new BlockSubmission(
                nodes,
                blocks,
                listener,
                (where, error, fatal) -> errors.add(error),
                new BlockMeters(metrics, PoolClock.system()));
    }

    /** Returns a solution with a previous block of its own. */
    static Solution solution(int nonce) {
        return solution(nonce, nonce);
    }

    static Solution solution(int parentNumber, int nonce) {
        Hash256 parent =
                Hash256.ofInternal(ByteBuffer.allocate(32).putInt(parentNumber).array());
        Job job = Job.builder()
                .number(1)
                .header(0x20000000, parent, 0x207fffff, 77)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[0], new byte[0])))
                .solutions(s -> {})
                .build();
        BlockHeader header = new BlockHeader(1, parent, Hash256.ZERO, 5, 0x207fffff, nonce);
        return new Solution(
                job, job.variants().get(0), header.hash(), header.toBytes(), new byte[] {1, 2, 3, 4, 5, 6, 7, 8}, 3);
    }

    @Test
    void rule13_slowHangingAndUnreachableNodesDoNotDelayOthers() {
        Node hanging = node("hanging");
        hanging.hangs = true;
        Node unreachable = node("unreachable");
        unreachable.failures.set(Integer.MAX_VALUE);
        Node broken = node("broken");
        broken.broken = true;
        Node good = node("good");
        open(null, recorder);
        for (int i = 0; i < 20; i++) {
            submission.onSolution(solution(i));
        }
        await().until(() -> good.accepted.size() == 20);
        assertThat(good.accepted.get(19))
                .isEqualTo(BlockAssembler.assemble(solution(19)).toBytes());
        assertThat(hanging.accepted).isEmpty();
        assertThat(recorder.submitted).isEmpty();
        unreachable.failures.set(0);
        broken.broken = false;
        release.countDown();
        await().until(() -> recorder.submitted.size() == 20);
        assertThat(recorder.submitted).allMatch(SubmissionReport::isAccepted);
        MetricsSnapshot snapshot = metrics.snapshot();
        assertThat(snapshot.counters())
                .containsEntry("block.found", 20L)
                .containsEntry("block.submissions.accepted", 20L);
        LatencySnapshot first = snapshot.latencies().get("block.first.answer.latency");
        LatencySnapshot all = snapshot.latencies().get("block.all.answers.latency");
        assertThat(first.count()).isEqualTo(20);
        assertThat(all.count()).isEqualTo(20);
        assertThat(all.p50Ns()).as("the hanging node answers last").isGreaterThan(first.p50Ns());
    }

    @Test
    void oneBlockPerParentIsSubmittedWithoutWaitingForSiblings() {
        Node good = node("good");
        Node hanging = node("hanging");
        hanging.hangs = true;
        open(null, recorder);
        for (int nonce = 0; nonce < 200; nonce++) {
            submission.onSolution(solution(1, nonce));
        }
        submission.onSolution(solution(2, 0));
        await().until(() -> recorder.accepted.size() == 2);
        assertThat(good.accepted)
                .containsExactly(
                        BlockAssembler.assemble(solution(1, 0)).toBytes(),
                        BlockAssembler.assemble(solution(2, 0)).toBytes());
        release.countDown();
        await().until(() -> recorder.submitted.size() == 2);
        assertThat(recorder.found).hasSize(2);
        submission.onTip(solution(1, 0).job().previousBlock()); // The tip has moved back.
        submission.onSolution(solution(1, 500));
        await().until(() -> good.accepted.size() == 3);
    }

    @Test
    void rejectedBlockIsFollowedByItsNewestSibling() {
        Node strict = node("strict");
        strict.hangs = true;
        strict.rejected.add(solution(1, 0).blockHash());
        strict.rejected.add(solution(1, 7).blockHash());
        open(null, recorder);
        for (int nonce = 0; nonce < 8; nonce++) {
            submission.onSolution(solution(1, nonce));
        }
        release.countDown();
        await().until(() -> recorder.submitted.size() == 3);
        assertThat(strict.accepted)
                .containsExactly(BlockAssembler.assemble(solution(1, 6)).toBytes());
        assertThat(recorder.found)
                .extracting(Solution::blockHash)
                .containsExactly(
                        solution(1, 0).blockHash(),
                        solution(1, 7).blockHash(),
                        solution(1, 6).blockHash());
    }

    @Test
    void blockThatFailsToAssembleDoesNotHoldBackOthers() {
        Node good = node("good");
        open(null, recorder);
        Solution whole = solution(1, 0);
        Solution broken =
                new Solution(whole.job(), whole.variant(), solution(1, 1).blockHash(), whole.header(), null, 3);
        submission.onSolution(broken);
        await().until(() -> errors.size() == 1);
        submission.onSolution(whole);
        await().until(() -> good.accepted.size() == 1);
    }

    @Test
    void nodeReceivesStartOfBlockWhileJournalWrites() {
        CompletableFuture<Object> journal = new CompletableFuture<>();
        recorder.journal = journal;
        CompletableFuture<Boolean> writtenBefore = new CompletableFuture<>();
        Node good = new Node("good") {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash, Runnable awaitSafe) {
                writtenBefore.complete(journal.isDone());
                journal.complete("written");
                return super.submit(rawBlock, blockHash, awaitSafe);
            }
        };
        nodes.add(good);
        open(null, recorder);
        submission.onSolution(solution(1));
        await().until(() -> recorder.submitted.size() == 1);
        assertThat(writtenBefore).isCompletedWithValue(false);
        assertThat(good.accepted).hasSize(1);
    }

    /** Otherwise a crash right after submission would leave a block in the chain that the ledger never learns of. */
    @Test
    void blockRejectedByJournalWaitsForArchiveOrTimeout() {
        recorder.journal = CompletableFuture.failedFuture(new IllegalStateException("the disk is full"));
        AtomicLong foundNs = new AtomicLong();
        BlockingQueue<Boolean> waited = new LinkedBlockingQueue<>();
        nodes.add(new Node("good") {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                waited.add(Files.exists(directory.resolve("77-" + blockHash + ".block"))
                        || System.nanoTime() - foundNs.get() >= TimeUnit.MILLISECONDS.toNanos(25));
                return SubmitResult.ACCEPTED;
            }
        });
        open(directory, recorder);
        for (int i = 1; i <= 5; i++) {
            Solution block = solution(i);
            foundNs.set(System.nanoTime());
            submission.onSolution(block);
            await().until(() -> !waited.isEmpty());
            assertThat(waited.poll()).isTrue();
        }
    }

    @Test
    void rule13_unreachableNodeIsRetriedUntilItResponds() {
        Node flaky = node("flaky");
        flaky.failures.set(3);
        open(null, recorder);
        submission.onSolution(solution(1));
        await().until(() -> recorder.submitted.size() == 1);
        assertThat(flaky.calls.get()).isEqualTo(4);
        assertThat(flaky.accepted).hasSize(1);
    }

    @Test
    void rule13_blockWithUnknownParentDoesNotDelayNext() {
        Solution early = solution(1);
        Node behind = node("behind");
        behind.unknownParent = early.blockHash();
        open(null, recorder);
        submission.onSolution(early);
        await().until(() -> behind.calls.get() > 0);
        submission.onSolution(solution(2));
        await().until(() -> behind.accepted.size() == 1);
        behind.unknownParent = Hash256.ZERO;
        await().until(() -> behind.accepted.size() == 2);
        assertThat(behind.accepted.get(1))
                .isEqualTo(BlockAssembler.assemble(early).toBytes());
    }

    @Test
    void rule13_repeatOfLast1024HashesIsIgnored() {
        Node good = node("good");
        open(null, recorder);
        for (int i = 0; i < BlockSubmission.REMEMBERED_HASHES; i++) {
            submission.onSolution(solution(i));
        }
        submission.onSolution(solution(0));
        submission.onSolution(solution(BlockSubmission.REMEMBERED_HASHES - 1));
        submission.onSolution(solution(BlockSubmission.REMEMBERED_HASHES)); // This evicts hash 0.
        submission.onSolution(solution(0));
        await().until(() -> good.accepted.size() == BlockSubmission.REMEMBERED_HASHES + 2);
        await().until(() -> recorder.submitted.size() == BlockSubmission.REMEMBERED_HASHES + 2);
        assertThat(recorder.found).hasSize(BlockSubmission.REMEMBERED_HASHES + 2);
    }

    @Test
    void rule13_savedBytesEqualSubmittedBytes() throws IOException {
        Node good = node("good");
        Path blocks = directory.resolve("deep").resolve("blocks");
        open(blocks, recorder);
        Solution s = solution(5);
        submission.onSolution(s);
        Path file = blocks.resolve("77-" + s.blockHash() + ".block.done"); // A node has the block.
        await().until(() -> Files.exists(file) && good.accepted.size() == 1);
        assertThat(Files.readAllBytes(file)).isEqualTo(good.accepted.get(0));
        try (var files = Files.list(blocks)) {
            assertThat(files.filter(Files::isRegularFile))
                    .as("no half-written file is left")
                    .containsExactly(file);
        }
    }

    @Test
    void archiveKeepsLimitedNumberOfFinishedBlocks() {
        node("good");
        open(directory, recorder);
        int blocks = BlockArchive.MAX_DONE_FILES + 20;
        for (int i = 0; i < blocks; i++) {
            submission.onSolution(solution(i));
        }
        await().until(() -> recorder.submitted.size() == blocks);
        await().until(() -> fileNames().size() == BlockArchive.MAX_DONE_FILES
                && fileNames().stream().allMatch(name -> name.endsWith(".block.done")));
    }

    @Test
    void rule13_diskFailureDoesNotStopSubmission() throws IOException {
        Node good = node("good");
        Path file = Files.writeString(directory.resolve("in-the-way"), "a file, no directory");
        open(file, recorder);
        submission.onSolution(solution(5));
        await().until(() -> recorder.submitted.size() == 1 && errors.size() == 1);
        assertThat(good.accepted).hasSize(1);
        assertThat(errors.get(0)).isInstanceOf(IOException.class);
        assertThat(submission.health().cause()).contains("cannot be saved");
        Files.delete(file);
        await().until(() -> submission.health() == null);
    }

    @Test
    void rule13_blockingOrThrowingListenerDoesNotDelayBlocks() {
        Node good = node("good");
        open(null, new BlockRecorder() {
            @Override
            public CompletableFuture<?> onFound(Solution solution) {
                hang(release); // Blocks as if the ring buffer were full.
                throw new IllegalStateException("listener");
            }
        });
        for (int i = 0; i < 5; i++) {
            submission.onSolution(solution(i));
        }
        await().until(() -> good.accepted.size() == 5);
        release.countDown();
        await().until(() -> errors.size() == 5);
        assertThat(good.calls.get()).isEqualTo(5);
    }

    @Test
    void unjournaledBlockIsRecordedAtNextStart() throws IOException {
        Node good = node("good");
        recorder.journal = new CompletableFuture<>(); // The process dies before the journal confirms anything.
        open(directory, recorder);
        submission.onSolution(solution(1));
        await().until(() -> recorder.submitted.size() == 1);
        submission.close();

        open(directory, recorder);
        submission.resume();
        await().until(() -> recorder.recovered.size() == 1);
        assertThat(recorder.recovered.get(0)).isEqualTo(recorder.claim(solution(1)));
        await().until(() -> good.accepted.size() == 2);
        await().until(() -> fileNames().equals(List.of("77-" + solution(1).blockHash() + ".block.done")));

        submission.close();
        open(directory, recorder);
        submission.resume();
        submission.close();
        assertThat(recorder.recovered).hasSize(1);
        assertThat(good.accepted).hasSize(2);
    }

    @Test
    void claimWithoutBlockIsRecordedAndPartialFilesAreDeleted() throws IOException {
        recorder.journal = new CompletableFuture<>();
        node("good");
        open(directory, recorder);
        submission.onSolution(solution(1));
        await().until(() -> recorder.submitted.size() == 1);
        submission.close();
        Files.delete(directory.resolve("77-" + solution(1).blockHash() + ".block"));
        Files.writeString(directory.resolve("77-x.block.part"), "half");

        open(directory, recorder);
        submission.resume();
        await().until(() -> fileNames().isEmpty());
        assertThat(recorder.recovered).containsExactly(recorder.claim(solution(1)));
    }

    /** The miner's node broadcasts the block, so it may be in the chain while the pool's journal is failing. */
    @Test
    void blockOfMinerSelectedWorkIsKeptUntilJournaled() throws IOException {
        Node good = node("good");
        Solution whole = solution(1);
        Job minersJob = Job.builder()
                .number(1)
                .header(0x20000000, Hash256.ZERO, 0x207fffff, 77)
                .merkleBranch(List.of(Hash256.ZERO))
                .variants(whole.job().variants())
                .solutions(s -> {})
                .build();
        Solution solved =
                new Solution(minersJob, whole.variant(), whole.blockHash(), whole.header(), whole.coinbase(), 3);
        recorder.journal = new CompletableFuture<>();
        open(directory, recorder);
        submission.onSolution(solved);
        submission.close();

        open(directory, recorder);
        submission.resume();
        submission.close();

        assertThat(recorder.recovered).containsExactly(recorder.claim(solved));
        assertThat(good.accepted).isEmpty();
    }

    private List<String> fileNames() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }

    @Test
    void rule13_inFlightBlocksReachNodesBeforeClose() {
        Node good = node("good");
        open(directory, recorder);
        int blocks = 10; // The disk has three seconds for all of these blocks.
        for (int i = 0; i < blocks; i++) {
            submission.onSolution(solution(i));
        }
        submission.close();
        assertThat(good.accepted).hasSize(blocks);
        assertThat(recorder.submitted).hasSize(blocks);
        assertThat(directory).isNotEmptyDirectory();
        submission.onSolution(solution(99));
        assertThat(errors).as("too late is said aloud").hasSize(1);
    }

    private static void hang(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A scriptable node. */
    private class Node implements BlockSubmitter {
        private final String name;
        private final List<byte[]> accepted = new CopyOnWriteArrayList<>();
        private final List<Hash256> rejected = new CopyOnWriteArrayList<>();
        private final AtomicInteger calls = new AtomicInteger();
        private final AtomicInteger failures = new AtomicInteger();
        private volatile boolean hangs;
        private volatile boolean broken;
        private volatile Hash256 unknownParent = Hash256.ZERO;

        private Node(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            calls.incrementAndGet();
            if (hangs) {
                hang(release);
            }
            if (broken) {
                throw new IllegalStateException("a bug in the adapter");
            }
            if (blockHash.equals(unknownParent)) {
                throw new NodeException("does not know the parent");
            }
            if (failures.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
                throw new NodeException("away");
            }
            if (rejected.contains(blockHash)) {
                return new SubmitResult(SubmitResult.Outcome.REJECTED, "bad-txns");
            }
            accepted.add(rawBlock.clone());
            return SubmitResult.ACCEPTED;
        }
    }
}
