package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.p2p.OwnNodes.SubmitResponse;
import io.otedama.p2p.link.PeerMemory;
import io.otedama.p2p.link.TestMemory;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateSource;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OwnDaemonsTest {
    private final PeerMemory memory = TestMemory.standard();

    private final FakeNode healthyDaemon = new FakeNode(FakeNode.EASY_BITS);

    /** A node with two daemons, the first of which hangs. */
    private class HalfHangingNode implements CoinNode, BlockSubmitter {
        private final CountDownLatch release = new CountDownLatch(1);

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            try {
                release.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return SubmitResult.ACCEPTED;
        }

        @Override
        public List<BlockSubmitter> submitters() {
            return List.of(this, healthyDaemon);
        }

        @Override
        public Network network() {
            return healthyDaemon.network();
        }

        @Override
        public TemplateSource templates() {
            return healthyDaemon;
        }

        @Override
        public ChainView chain() {
            return new ChainView() {
                @Override
                public BlockPosition find(Hash256 blockHash) {
                    submit(new byte[0], blockHash); // Lookups hang too.
                    return healthyDaemon.find(blockHash);
                }

                @Override
                public Optional<byte[]> block(Hash256 blockHash) {
                    submit(new byte[0], blockHash);
                    return Optional.empty();
                }
            };
        }

        @Override
        public String name() {
            return "hanging";
        }

        @Override
        public void start() {}

        @Override
        public ComponentHealth health() {
            return healthyDaemon.health();
        }

        @Override
        public void close() {
            release.countDown();
        }
    }

    @Test
    void hangingDaemonDoesNotDelaySubmissionToOthers() throws Exception {
        HalfHangingNode node = new HalfHangingNode();
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();
            for (int block = 0; block < 20; block++) {
                daemons.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, responses::add);
                assertThat(responses.poll(60, TimeUnit.SECONDS))
                        .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
            }
            assertThat(healthyDaemon.submitted).hasSize(20);
        } finally {
            node.close();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void errorDuringSubmissionIsReportedAsNoResponse() throws Exception {
        HalfHangingNode node = new HalfHangingNode() {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                throw new NoClassDefFoundError("gone");
            }

            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }
        };
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();
            daemons.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, responses::add);
            assertThat(responses.poll(60, TimeUnit.SECONDS)).isEqualTo(new SubmitResponse.Unreachable("gone"));
        }
    }

    @Test
    void retriesBusyDaemon() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        HalfHangingNode node = new HalfHangingNode() {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                if (calls.incrementAndGet() == 1) {
                    throw new NodeException("it is busy");
                }
                return SubmitResult.ACCEPTED;
            }

            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }

            @Override
            public ChainView chain() {
                return block -> ChainView.BlockPosition.inChain(1);
            }
        };
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();

            daemons.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, responses::add);

            assertThat(responses.poll(60, TimeUnit.SECONDS))
                    .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
        }
    }

    @Test
    void syncingDaemonStillReportsMissingParent() throws Exception {
        HalfHangingNode node = new HalfHangingNode() {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                throw new NodeException("it does not know the block before it");
            }

            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }

            @Override
            public ChainView chain() {
                return block -> {
                    throw new NodeException("it does not know all blocks yet");
                };
            }
        };
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();
            daemons.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, responses::add);
            assertThat(responses.poll(60, TimeUnit.SECONDS)).isEqualTo(new SubmitResponse.ParentMissing());
            assertThat(healthyDaemon.submitted).isEmpty();
        }
    }

    @Test
    void pendingFetchesDoNotBlockNewSubmissions() throws Exception {
        HalfHangingNode node = new HalfHangingNode();
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();
            for (int request = 0; request < 2 * OwnDaemons.MAX_QUEUED; request++) {
                daemons.fetch(Hash256.ZERO, raw -> {});
            }
            daemons.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, responses::add);
            assertThat(responses.poll(60, TimeUnit.SECONDS))
                    .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
        }
    }

    @Test
    void fetchBeyondQueueLimitGetsEmptyResponseAtOnce() {
        try (OwnDaemons daemons = OwnDaemons.of(new HalfHangingNode(), memory)) {
            BlockingQueue<byte[]> responses = new LinkedBlockingQueue<>();
            for (int request = 0; request < 1 + OwnDaemons.MAX_QUEUED_READS; request++) {
                daemons.fetch(Hash256.ZERO, responses::add); // The first fetch hangs.
            }
            assertThat(responses).isEmpty();

            daemons.header(Hash256.ZERO, responses::add);

            assertThat(responses).containsExactly(new byte[0]);
        }
    }

    @Test
    void pendingSubmissionsAreBoundedInBytes() throws Exception {
        HalfHangingNode node = new HalfHangingNode() {
            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }
        };
        try (OwnDaemons daemons = OwnDaemons.of(node, memory)) {
            BlockingQueue<SubmitResponse> responses = new LinkedBlockingQueue<>();
            daemons.submit(new byte[0], Hash256.ZERO, Hash256.ZERO, answer -> {}); // This submission hangs.
            byte[] large = new byte[(int) (memory.limitBytes() / 8)];
            for (int block = 0; block < 20; block++) {
                daemons.submit(large, Hash256.ZERO, Hash256.ZERO, responses::add);
            }
            assertThat(responses).hasSize(12).allMatch(SubmitResponse.Unreachable.class::isInstance);
            responses.clear();
            node.close();
            for (int block = 0; block < 8; block++) {
                assertThat(responses.poll(60, TimeUnit.SECONDS))
                        .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
            }
        }
    }
}
