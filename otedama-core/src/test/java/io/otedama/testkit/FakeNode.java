package io.otedama.testkit;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * An in-memory node of one chain. It pushes templates on demand, accepts every block by default, and reports the block
 * positions that the test sets.
 */
public final class FakeNode implements CoinNode, TemplateSource, BlockSubmitter, ChainView {
    /** Every second hash is a block. */
    public static final int EASY_BITS = 0x207fffff;

    /** No hash a test computes is a block. */
    public static final int HARD_BITS = 0x1d00ffff;

    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();
    private final Map<Hash256, BlockPosition> positions = new ConcurrentHashMap<>();
    public final List<byte[]> submitted = new CopyOnWriteArrayList<>();
    public final Map<Hash256, byte[]> blocks = new ConcurrentHashMap<>();
    public volatile SubmitResult submitResult = SubmitResult.ACCEPTED;
    public volatile boolean unreachable;

    /** Whether the node knows of blocks above those of its templates. */
    public volatile boolean isBehind;

    /** The trial blocks that were proposed. */
    public final List<byte[]> proposed = new CopyOnWriteArrayList<>();

    /** Responds to each proposal; by default the node accepts it. */
    public volatile Function<byte[], Optional<SubmitResult>> judge =
            block -> Optional.of(new SubmitResult(SubmitResult.Outcome.ACCEPTED, ""));

    /** Whether this node receives blocks itself. */
    public volatile boolean isSubmitter = true;

    /** Further nodes that receive blocks. */
    public final List<BlockSubmitter> backups = new CopyOnWriteArrayList<>();

    public volatile Network network = Network.BITCOIN_REGTEST;
    public volatile int bits;
    public volatile List<TemplateTransaction> transactions = List.of();
    public volatile boolean closed;
    public volatile ComponentHealth health = ComponentHealth.up("fake", "always well")
            .with("workHeight", 1)
            .with(ComponentHealth.up("fake daemon", "its only part"));

    /** If true, the node starts without pushing a template. */
    public volatile boolean noInitialTemplate;

    /** The node's clock, in epoch milliseconds. */
    public volatile LongSupplier now = () -> 1_700_000_100_000L;

    private volatile BlockTemplate firstTemplate;

    public FakeNode(int bits) {
        this.bits = bits;
        this.firstTemplate = template(1, Network.BITCOIN_REGTEST.genesis());
    }

    public BlockTemplate template(int height, Hash256 previous) {
        return BlockTemplate.builder()
                .height(height)
                .previousBlock(previous)
                .bits(bits)
                .minTime(1_700_000_000)
                .curTime(now.getAsLong() / 1_000)
                .coinbaseValue(5_000_000_000L)
                .transactions(transactions)
                .build();
    }

    /** Sets the template that the node pushes when it starts. */
    public void startAt(int height, Hash256 previous) {
        firstTemplate = template(height, previous);
    }

    public void push(BlockTemplate template, boolean reorg) {
        listeners.forEach(l -> l.onTemplate(new TemplateUpdate(template, reorg, "fake")));
    }

    /** Pushes a template at this height on a previous block that is distinguished by {@code salt}. */
    public BlockTemplate pushBlock(int height, int salt) {
        byte[] hash = new byte[32];
        hash[0] = (byte) salt;
        hash[1] = (byte) height;
        BlockTemplate template = template(height, Hash256.ofInternal(hash));
        push(template, false);
        return template;
    }

    public void setPosition(Hash256 block, BlockPosition position) {
        positions.put(block, position);
    }

    public List<Hash256> submittedHashes() {
        return submitted.stream().map(raw -> BlockHeader.parse(raw, 0).hash()).toList();
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public void start() {
        if (!noInitialTemplate) {
            push(firstTemplate, false);
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public ComponentHealth health() {
        return health;
    }

    @Override
    public Network network() {
        if (unreachable) {
            throw new NodeException("fake node is unreachable");
        }
        return network;
    }

    @Override
    public TemplateSource templates() {
        return this;
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return Stream.concat(isSubmitter ? Stream.of(this) : Stream.empty(), backups.stream())
                .toList();
    }

    @Override
    public ChainView chain() {
        return this;
    }

    @Override
    public void subscribe(TemplateListener listener) {
        listeners.add(listener);
    }

    @Override
    public void refresh() {
        // Templates arrive only when the test pushes them.
    }

    @Override
    public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
        if (unreachable) {
            throw new NodeException("fake node is unreachable");
        }
        submitted.add(rawBlock.clone());
        return submitResult;
    }

    @Override
    public Optional<SubmitResult> propose(byte[] rawBlock) {
        proposed.add(rawBlock.clone());
        return judge.apply(rawBlock);
    }

    @Override
    public BlockPosition find(Hash256 blockHash) {
        return positions.getOrDefault(blockHash, BlockPosition.UNKNOWN);
    }

    @Override
    public boolean isCurrent(int tipHeight) {
        return !isBehind;
    }

    @Override
    public Optional<byte[]> block(Hash256 blockHash) {
        return Optional.ofNullable(blocks.get(blockHash));
    }
}
