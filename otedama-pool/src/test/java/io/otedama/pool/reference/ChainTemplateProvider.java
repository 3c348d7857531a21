package io.otedama.pool.reference;

import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestListener;
import io.otedama.stratum.template.FakeTemplateProvider;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The Template Provider of a {@link RegtestChain}: announces a template for every new tip, and submits solutions to the
 * chain, which validates them. Thread-safe.
 */
final class ChainTemplateProvider implements AutoCloseable {
    private final RegtestChain chain;
    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
    private final FakeTemplateProvider provider = FakeTemplateProvider.encrypted(authority);

    /** The chain and the provider each call out with their lock held, so announcing in place could deadlock. */
    private final ExecutorService announcer = Executors.newSingleThreadExecutor();

    private final RegtestListener onTip = (tip, height) -> announce(true);

    ChainTemplateProvider(RegtestChain chain) {
        this.chain = chain;
        provider.onBlock = chain::submitBlock;
        chain.addListener(onTip);
    }

    /** Announces the current tip. Until then, or until the chain's next block, a client has no template. */
    void announceTip() {
        announce(true);
    }

    /** Adds transactions to the chain's mempool and announces a template with them on the same tip. */
    void addTransactions(int count) {
        chain.addTransactions(count);
        announce(false);
    }

    private void announce(boolean newTip) {
        announcer.execute(() -> provider.publish(chain.template(), newTip));
    }

    /** Waits until the client has sent its coinbase constraints the given number of times. */
    void awaitConstraints(int times) {
        await("coinbase constraints").until(() -> provider.constraints.size() >= 2 * times);
    }

    int port() {
        return provider.port();
    }

    String publicKey() {
        return authority.publicKey().toString();
    }

    @Override
    public void close() {
        chain.removeListener(onTip);
        announcer.shutdownNow();
        provider.close();
    }
}
