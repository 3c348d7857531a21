package io.otedama.examples.toy;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A simulated Toycoin node that keeps the chain in memory. For a real coin, this class would be the client of the
 * coin's daemon. Thread-safe.
 */
final class ToyNode implements CoinNode, TemplateSource, BlockSubmitter, ChainView {
    private final List<Hash256> chain = new ArrayList<>(List.of(ToyFamily.NETWORK.genesis()));
    private final Target target;
    private TemplateListener listener = update -> {};

    ToyNode(long difficulty) {
        this.target = Target.of(Target.MAX.toBigInteger().divide(BigInteger.valueOf(difficulty)));
    }

    @Override
    public synchronized void subscribe(TemplateListener subscriber) {
        listener = subscriber;
    }

    @Override
    public void start() {
        refresh();
    }

    @Override
    public synchronized void refresh() {
        BlockTemplate template = BlockTemplate.builder()
                .previousBlock(newest())
                .height(chain.size())
                .coinbaseValue(ToyFamily.REWARD)
                .puzzle(new ToyPuzzle(newest(), target, ""))
                .build();
        listener.onTemplate(new TemplateUpdate(template, false, name()));
    }

    private Hash256 newest() {
        return chain.get(chain.size() - 1);
    }

    @Override
    public synchronized SubmitResult submit(byte[] block, Hash256 hash) {
        if (!ToyPuzzle.parentOf(block).equals(Optional.of(newest())) || !target.isMetBy(ToyPuzzle.hash(block))) {
            return new SubmitResult(SubmitResult.Outcome.REJECTED, "does not extend the chain");
        }
        chain.add(hash);
        refresh();
        return SubmitResult.ACCEPTED;
    }

    @Override
    public synchronized BlockPosition find(Hash256 hash) {
        int height = chain.indexOf(hash);
        return height < 0 ? BlockPosition.UNKNOWN : BlockPosition.inChain(chain.size() - height);
    }

    @Override
    public Network network() {
        return ToyFamily.NETWORK;
    }

    @Override
    public TemplateSource templates() {
        return this;
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return List.of(this);
    }

    @Override
    public ChainView chain() {
        return this;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public ComponentHealth health() {
        return ComponentHealth.up(name(), "in memory");
    }

    @Override
    public void close() {}
}
