package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.p2p.wire.LinkMessage.Verdict;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a pool handles block messages from peer pools, with scripted links and nodes and virtual time. */
class BlockExchangeTest {
    private static final int EASY_BITS = 0x207fffff;

    private final Random random = new Random(21);
    private final ScriptedNodes nodes = new ScriptedNodes();
    private final Map<Hash256, byte[]> chain = nodes.chain;
    private final List<Hash256> submitted = nodes.submitted;
    private final ScriptedLink sender = new ScriptedLink("01");
    private final ScriptedLink third = new ScriptedLink("02");
    private long nowNs;

    private final FetchContext context = nodes.context(Network.BITCOIN_REGTEST, Runnable::run, () -> nowNs);
    private final BlockExchange exchange = new BlockExchange(context, true);

    private static final class ScriptedLink implements Link {
        private final PeerKey key;
        private final List<LinkMessage> sent = new ArrayList<>();
        private String closeReason = "";

        private ScriptedLink(String digits) {
            key = new PeerKey(digits.repeat(32));
        }

        @Override
        public PeerKey peerKey() {
            return key;
        }

        @Override
        public void send(LinkMessage message) {
            sent.add(message);
        }

        @Override
        public void close(String reason) {
            closeReason = reason;
        }

        private <T extends LinkMessage> T last(Class<T> type) {
            assertThat(sent).isNotEmpty();
            assertThat(sent.get(sent.size() - 1)).isInstanceOf(type);
            return type.cast(sent.get(sent.size() - 1));
        }
    }

    BlockExchangeTest() {
        exchange.setForwarder((block, from) -> {
            if (from != null) {
                third.send(block);
            }
        });
        exchange.onOpen(sender);
        exchange.onOpen(third);
    }

    private List<TemplateTransaction> transactions(int count, int bytes) {
        List<TemplateTransaction> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] data = new byte[bytes];
            random.nextBytes(data);
            Hash256 id = Sha256d.of(data);
            all.add(new TemplateTransaction(data, id, id, 0, 4L * bytes));
        }
        return all;
    }

    private void publishTemplate(List<TemplateTransaction> transactions) {
        exchange.onTemplate(BlockTemplate.builder()
                .height(1)
                .previousBlock(Hash256.ZERO)
                .bits(EASY_BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(50)
                .transactions(transactions)
                .build());
    }

    private FoundBlock block(int height, Hash256 previous, List<TemplateTransaction> transactions) {
        byte[] coinbase = new byte[120];
        random.nextBytes(coinbase);
        List<Hash256> leaves = new ArrayList<>(List.of(Sha256d.of(coinbase)));
        transactions.forEach(tx -> leaves.add(tx.txid()));
        int nonce = 0;
        BlockHeader header;
        do {
            header = new BlockHeader(4, previous, MerkleTree.root(leaves), 5, EASY_BITS, nonce++);
        } while (!header.target().isMetBy(header.hash()));
        context.knownHeaders().add(header.hash(), header); // Peers send the header of each new tip in the same way.
        return new FoundBlock(height, header.hash(), header.toBytes(), coinbase, false, transactions, new byte[0]);
    }

    private static int wireBytes(LinkMessage message) {
        ByteBuf out = Unpooled.buffer();
        MessageCodec.write(message, out);
        return out.readableBytes();
    }

    @Test
    void blockOfKnownTransactionsIsRelayedInFewBytes() {
        List<TemplateTransaction> transactions = transactions(4_000, 500);
        publishTemplate(transactions);
        FoundBlock block = block(1, Hash256.ZERO, transactions);
        CompactBlock compact = CompactBlock.of(block);
        assertThat(block.sizeBytes()).isGreaterThan(2_000_000);
        assertThat(wireBytes(compact)).isLessThan(30_000);
        exchange.onCompactBlock(sender, compact);
        assertThat(chain.get(block.hash())).isEqualTo(block.toBytes());
        assertThat(sender.last(Verdict.class).result()).isEqualTo(SubmitResult.ACCEPTED);
        assertThat(third.last(CompactBlock.class).header()).isEqualTo(block.header());
        exchange.onCompactBlock(third, compact);
        assertThat(submitted).hasSize(1);
    }

    @Test
    void requestsMissingTransactions() {
        List<TemplateTransaction> transactions = transactions(10, 100);
        publishTemplate(transactions.subList(0, 8));
        FoundBlock block = block(1, Hash256.ZERO, transactions);
        exchange.onCompactBlock(sender, CompactBlock.of(block));
        AskForTransactions request = sender.last(AskForTransactions.class);
        assertThat(request.indexes()).containsExactly(8, 9);
        exchange.onTransactions(
                sender,
                new Transactions(
                        block.hash(),
                        transactions.subList(8, 10).stream()
                                .map(tx -> new Transactions.Raw(tx.txid(), tx.data()))
                                .toList()));
        assertThat(chain).containsKey(block.hash());
    }

    @Test
    void requestsFullBlockAfterWrongOrMissingResponse() {
        List<TemplateTransaction> transactions = transactions(3, 100);
        publishTemplate(List.of());
        FoundBlock first = block(1, Hash256.ZERO, transactions);
        exchange.onCompactBlock(sender, CompactBlock.of(first));
        exchange.onTransactions(sender, new Transactions(first.hash(), List.of()));
        assertThat(sender.last(AskForBlock.class).hash()).isEqualTo(first.hash());
        exchange.onMessage(sender, new WholeBlock(first.hash(), first.toBytes()));
        assertThat(chain).containsKey(first.hash());

        FoundBlock second = block(1, Hash256.ZERO, transactions);
        exchange.onCompactBlock(sender, CompactBlock.of(second));
        nowNs += TimeUnit.SECONDS.toNanos(5);
        exchange.tick();
        sender.last(AskForTransactions.class); // On a slow link the transactions may still be in transit.
        nowNs += BlockExchange.REBUILD_TIMEOUT_NS;
        exchange.tick();
        assertThat(sender.last(AskForBlock.class).hash()).isEqualTo(second.hash());
    }

    @Test
    void blockInterruptedByDisconnectIsFetchedWhenOfferedAgain() {
        publishTemplate(List.of());
        FoundBlock block = block(1, Hash256.ZERO, transactions(3, 100));
        exchange.onCompactBlock(sender, CompactBlock.of(block));
        exchange.onClosed(sender);
        ScriptedLink reconnected = new ScriptedLink("01");
        exchange.onOpen(reconnected);
        exchange.onCompactBlock(reconnected, CompactBlock.of(block));
        reconnected.last(AskForTransactions.class);
        exchange.onTransactions(reconnected, new Transactions(block.hash(), List.of()));
        reconnected.last(AskForBlock.class);
        exchange.onClosed(reconnected);
        exchange.onOpen(sender);
        exchange.onCompactBlock(sender, CompactBlock.of(block));
        assertThat(sender.sent).filteredOn(AskForTransactions.class::isInstance).hasSize(2);
    }

    @Test
    void requestForUnknownTransactionsGetsEmptyResponse() {
        exchange.onTransactionsRequest(sender, new AskForTransactions(Hash256.ZERO, new int[] {0}));
        assertThat(sender.last(Transactions.class).transactions()).isEmpty();
    }

    @Test
    void closesLinkOnBlockWithoutProofOfWork() {
        publishTemplate(List.of());
        FoundBlock block = block(1, Hash256.ZERO, List.of());
        byte[] header = block.header().clone();
        do {
            header[BlockHeader.NONCE_OFFSET]++;
        } while (BlockHeader.parse(header, 0).target().isMetBy(Sha256d.of(header)));
        exchange.onCompactBlock(sender, new CompactBlock(1, header, false, block.coinbase(), new byte[0], new byte[0]));
        assertThat(sender.closeReason).contains("proof of work");
        assertThat(submitted).isEmpty();
    }

    @Test
    void blockRejectedByOwnNodesIsNotRelayed() {
        publishTemplate(List.of());
        nodes.verdict = new SubmitResult(SubmitResult.Outcome.REJECTED, "bad-cb-amount");
        FoundBlock block = block(1, Hash256.ZERO, List.of());
        exchange.onCompactBlock(sender, CompactBlock.of(block));
        assertThat(sender.last(Verdict.class).result().reason()).isEqualTo("bad-cb-amount");
        assertThat(third.sent).noneMatch(CompactBlock.class::isInstance);
    }

    @Test
    @Tag(Tags.SLOW)
    void catchesUpLongChainBlockByBlock() {
        publishTemplate(List.of());
        List<FoundBlock> peerBlocks = new ArrayList<>();
        Hash256 previous = Hash256.ZERO;
        for (int height = 1; height <= 30; height++) {
            FoundBlock block = block(height, previous, transactions(1, 3_000_000));
            peerBlocks.add(block);
            previous = block.hash();
        }
        FoundBlock tip = peerBlocks.get(29);
        exchange.onMessage(sender, new Tip(30, tip.hash()));
        Map<Hash256, FoundBlock> peerBlocksByHash = new HashMap<>();
        peerBlocks.forEach(block -> peerBlocksByHash.put(block.hash(), block));
        for (int i = 0; i < 1_000 && !chain.containsKey(tip.hash()); i++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            exchange.tick();
            serveBlockRequests(peerBlocksByHash, Integer.MAX_VALUE);
        }
        assertThat(submitted).containsAll(peerBlocksByHash.keySet()).doesNotHaveDuplicates();
    }

    private int serveBlockRequests(Map<Hash256, FoundBlock> peerBlocks, int denyEveryNth) {
        int requestCount = 0;
        for (List<LinkMessage> requests = List.copyOf(sender.sent); !requests.isEmpty(); ) {
            sender.sent.clear();
            for (LinkMessage message : requests) {
                if (message instanceof AskForBlock request) {
                    boolean denied = ++requestCount % denyEveryNth == 0;
                    byte[] raw = denied
                            ? new byte[0]
                            : peerBlocks.get(request.hash()).toBytes();
                    exchange.onMessage(sender, new WholeBlock(request.hash(), raw));
                }
            }
            requests = List.copyOf(sender.sent);
        }
        return requestCount;
    }

    @Test
    void retriesBlocksThatRateLimitedPeerDenied() {
        publishTemplate(List.of());
        Map<Hash256, FoundBlock> peerBlocks = new HashMap<>();
        Hash256 tip = Hash256.ZERO;
        for (int height = 1; height <= 12; height++) {
            FoundBlock block = block(height, tip, List.of());
            peerBlocks.put(block.hash(), block);
            tip = block.hash();
        }
        exchange.onMessage(sender, new Tip(12, tip));
        for (int i = 0; i < 20; i++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            exchange.tick();
            serveBlockRequests(peerBlocks, 4);
        }
        assertThat(chain).containsKey(tip);
    }

    @Test
    void fetchesCommonTipFromAtMostTwoPeersAtOnce() {
        publishTemplate(List.of());
        FoundBlock block = block(2, Hash256.ZERO, List.of());
        List<ScriptedLink> peers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            ScriptedLink member = new ScriptedLink("a" + i);
            peers.add(member);
            exchange.onOpen(member);
            exchange.onMessage(member, new Tip(2, block.hash()));
        }
        for (int i = 0; i < 10; i++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            exchange.tick();
        }
        assertThat(peers)
                .filteredOn(member -> member.sent.contains(new AskForBlock(block.hash())))
                .hasSize(2);
        nowNs += TimeUnit.MINUTES.toNanos(2); // Neither peer responds.
        exchange.tick();
        exchange.tick();
        assertThat(peers)
                .filteredOn(member -> member.sent.contains(new AskForBlock(block.hash())))
                .hasSize(4);
    }

    private int blockRequestsInOneHour(FoundBlock tip, int denyEveryNth) {
        exchange.onMessage(sender, new Tip(2, tip.hash()));
        int requestCount = 0;
        for (int second = 0; second < 3_600; second++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            exchange.tick();
            requestCount += serveBlockRequests(Map.of(tip.hash(), tip), denyEveryNth);
        }
        return requestCount;
    }

    @Test
    void requestsBlocksFromPeerWhoseTipChangesRapidly() {
        publishTemplate(List.of());
        for (int height = 2; height < 8; height++) {
            exchange.onMessage(
                    sender,
                    new Tip(height, block(height, Hash256.ZERO, List.of()).hash()));
            nowNs += TimeUnit.SECONDS.toNanos(1);
            exchange.tick();
        }
        assertThat(sender.sent).hasAtLeastOneElementOfType(AskForBlock.class);
    }

    @Test
    void tipRejectedByOwnNodesIsFetchedOnlyOnce() {
        publishTemplate(List.of());
        nodes.verdict = new SubmitResult(SubmitResult.Outcome.REJECTED, "bad-prevblk");
        assertThat(blockRequestsInOneHour(block(2, Hash256.ZERO, List.of()), Integer.MAX_VALUE))
                .isEqualTo(1);
        assertThat(blockRequestsInOneHour(block(2, Hash256.ZERO, List.of()), Integer.MAX_VALUE))
                .isEqualTo(1);
    }

    @Test
    void backsOffFromPeerThatCannotServeItsTip() {
        publishTemplate(List.of());
        assertThat(blockRequestsInOneHour(block(2, Hash256.ZERO, List.of()), 1)).isBetween(2, 20);
    }

    @Test
    void peerRequestsAreLimitedByBudget() {
        publishTemplate(List.of());
        FoundBlock block = block(1, Hash256.ZERO, transactions(1, 100));
        AskForTransactions first = new AskForTransactions(block.hash(), new int[] {0});
        exchange.onFound(block);
        for (int i = 0; i < BlockExchange.BURST_BLOCKS; i++) {
            exchange.onBlockRequest(sender, new AskForBlock(block.hash()));
            assertThat(sender.last(WholeBlock.class).rawBlock()).isEqualTo(block.toBytes());
        }
        exchange.onBlockRequest(sender, new AskForBlock(block.hash()));
        assertThat(sender.last(WholeBlock.class).rawBlock()).isEmpty();
        exchange.onClosed(sender);
        exchange.onOpen(sender); // Reconnecting does not reset the budget.
        exchange.onTransactionsRequest(sender, first);
        assertThat(sender.last(Transactions.class).transactions()).isEmpty();
        exchange.onTransactionsRequest(third, first);
        assertThat(third.last(Transactions.class).transactions()).hasSize(1);
    }

    @Test
    void foundBlockIsOfferedUntilPeerAcceptsIt() {
        exchange.onClosed(sender);
        FoundBlock block = block(1, Hash256.ZERO, List.of());
        exchange.onFound(block);
        sender.sent.clear();
        nowNs += TimeUnit.HOURS.toNanos(1);
        exchange.onOpen(sender);
        assertThat(sender.last(CompactBlock.class).header()).isEqualTo(block.header());
        exchange.onVerdict(sender, new Verdict(block.hash(), SubmitResult.ACCEPTED));
        sender.sent.clear();
        exchange.onOpen(sender);
        assertThat(sender.sent).isEmpty();
    }
}
