package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.p2p.OwnNodes.SubmitResponse;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateSource;
import io.otedama.testkit.FakeNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OwnDaemonsTest {
    private final FakeNode well = new FakeNode(FakeNode.EASY_BITS);

    /** A node with two daemons, the first of which hangs. */
    private class HalfHanging implements CoinNode, BlockSubmitter {
        private final CountDownLatch end = new CountDownLatch(1);

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return SubmitResult.ACCEPTED;
        }

        @Override
        public List<BlockSubmitter> submitters() {
            return List.of(this, well);
        }

        @Override
        public Network network() {
            return well.network();
        }

        @Override
        public TemplateSource templates() {
            return well;
        }

        @Override
        public ChainView chain() {
            return new ChainView() {
                @Override
                public BlockPosition find(Hash256 blockHash) {
                    submit(new byte[0], blockHash); // Lookups hang too.
                    return well.find(blockHash);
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
            return well.health();
        }

        @Override
        public void close() {
            end.countDown();
        }
    }

    @Test
    void aDaemonThatHangsKeepsNoBlockFromTheOthers() throws Exception {
        HalfHanging node = new HalfHanging();
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();
            for (int block = 0; block < 20; block++) {
                submission.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, answers::add);
                assertThat(answers.poll(60, TimeUnit.SECONDS))
                        .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
            }
            assertThat(well.submitted).hasSize(20);
        } finally {
            node.close();
        }
    }

    @Test
    void anErrorOnTheWayToADaemonKeepsNoBlockBack() throws Exception {
        HalfHanging node = new HalfHanging() {
            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                throw new NoClassDefFoundError("gone");
            }

            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }
        };
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();
            submission.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, answers::add);
            assertThat(answers.poll(60, TimeUnit.SECONDS)).isEqualTo(new SubmitResponse.Unreachable("gone"));
        }
    }

    @Test
    void aDaemonThatIsBusyIsAskedAgain() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        HalfHanging node = new HalfHanging() {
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
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();

            submission.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, answers::add);

            assertThat(answers.poll(60, TimeUnit.SECONDS))
                    .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
        }
    }

    @Test
    void aDaemonThatDownloadsTheChainStillSaysWhichBlockItLacks() throws Exception {
        HalfHanging node = new HalfHanging() {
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
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();
            submission.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, answers::add);
            assertThat(answers.poll(60, TimeUnit.SECONDS)).isEqualTo(new SubmitResponse.ParentMissing());
            assertThat(well.submitted).isEmpty();
        }
    }

    @Test
    void blocksThatMembersAskForKeepNoNewOneOut() throws Exception {
        HalfHanging node = new HalfHanging();
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();
            for (int question = 0; question < 2 * OwnDaemons.MAX_QUEUED; question++) {
                submission.fetch(Hash256.ZERO, raw -> {});
            }
            submission.submit(new byte[80], Hash256.ZERO, Hash256.ZERO, answers::add);
            assertThat(answers.poll(60, TimeUnit.SECONDS))
                    .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
        }
    }

    @Test
    void beyondTheReadsThatWaitAMemberIsToldAtOnceThatThereIsNoBlock() {
        try (OwnDaemons submission = OwnDaemons.of(new HalfHanging())) {
            BlockingQueue<byte[]> answers = new LinkedBlockingQueue<>();
            for (int question = 0; question < 1 + OwnDaemons.MAX_QUEUED_READS; question++) {
                submission.fetch(Hash256.ZERO, answers::add); // The first fetch hangs.
            }
            assertThat(answers).isEmpty();

            submission.header(Hash256.ZERO, answers::add);

            assertThat(answers).containsExactly(new byte[0]);
        }
    }

    @Test
    void largeBlocksThatWaitHaveABoundInBytes() throws Exception {
        HalfHanging node = new HalfHanging() {
            @Override
            public List<BlockSubmitter> submitters() {
                return List.of(this);
            }
        };
        try (OwnDaemons submission = OwnDaemons.of(node)) {
            BlockingQueue<SubmitResponse> answers = new LinkedBlockingQueue<>();
            submission.submit(new byte[0], Hash256.ZERO, Hash256.ZERO, answer -> {}); // This submission hangs.
            byte[] large = new byte[(int) (OwnDaemons.MAX_QUEUED_BYTES / 8)];
            for (int block = 0; block < 20; block++) {
                submission.submit(large, Hash256.ZERO, Hash256.ZERO, answers::add);
            }
            assertThat(answers).hasSize(12).allMatch(SubmitResponse.Unreachable.class::isInstance);
            answers.clear();
            node.close();
            for (int block = 0; block < 8; block++) {
                assertThat(answers.poll(60, TimeUnit.SECONDS))
                        .isEqualTo(new SubmitResponse.Evaluated(SubmitResult.ACCEPTED));
            }
        }
    }
}
