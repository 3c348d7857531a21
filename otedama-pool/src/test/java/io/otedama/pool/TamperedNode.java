package io.otedama.pool;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.pool.testkit.NodeDecorator;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinNode;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** A real node whose templates a test can falsify, as a bug in the pool would, and whose verdicts it can read. */
final class TamperedNode extends NodeDecorator implements TemplateSource {

    /** The node's response to each trial block, by the hash of its header. */
    final Map<Hash256, SubmitResult> verdicts = new ConcurrentHashMap<>();

    /** Runs on the trial thread before each proposal. */
    volatile Runnable beforeProposal = () -> {};

    /** Receives the time that each proposal has taken, in nanoseconds. */
    volatile LongConsumer afterProposal = nanos -> {};

    private final TemplateSource realTemplates;
    private final List<BlockSubmitter> submitters;
    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();
    private UnaryOperator<BlockTemplate> tampering = UnaryOperator.identity();
    private TemplateUpdate latest;

    TamperedNode(CoinNode node) {
        super(node);
        realTemplates = node.templates();
        realTemplates.subscribe(this::deliver);
        submitters = List.of(new Recorder(node.submitters().get(0)));
    }

    /** Applies a change to the latest template and to all later ones. */
    synchronized void tamper(UnaryOperator<BlockTemplate> change) {
        tampering = change;
        deliver(latest);
    }

    private synchronized void deliver(TemplateUpdate update) {
        latest = update;
        TemplateUpdate changed =
                new TemplateUpdate(tampering.apply(update.template()), update.reorg(), update.source());
        listeners.forEach(listener -> listener.onTemplate(changed));
    }

    @Override
    public TemplateSource templates() {
        return this;
    }

    @Override
    public void subscribe(TemplateListener listener) {
        listeners.add(listener);
    }

    @Override
    public void refresh() {
        realTemplates.refresh();
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return submitters;
    }

    private final class Recorder implements BlockSubmitter {

        private final BlockSubmitter node;

        Recorder(BlockSubmitter node) {
            this.node = node;
        }

        @Override
        public String name() {
            return node.name();
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            return node.submit(rawBlock, blockHash);
        }

        @Override
        public Optional<String> refusalOf(byte[] rawBlock) {
            return node.refusalOf(rawBlock);
        }

        @Override
        public Optional<SubmitResult> propose(byte[] rawBlock) {
            beforeProposal.run();
            long startNs = System.nanoTime();
            Optional<SubmitResult> verdict = node.propose(rawBlock);
            afterProposal.accept(System.nanoTime() - startNs);
            verdicts.put(BlockHeader.parse(rawBlock, 0).hash(), verdict.orElseThrow());
            return verdict;
        }
    }
}
