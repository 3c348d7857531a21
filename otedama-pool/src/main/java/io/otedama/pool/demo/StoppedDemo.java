package io.otedama.pool.demo;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pow.ProofOfWorks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/** The chain of a demo that does not run, served once more so that its wallet can be used. */
public final class StoppedDemo implements AutoCloseable {
    private final RegtestChain chain;
    private final RegtestServer server;

    private StoppedDemo(RegtestChain chain) {
        this.chain = chain;
        this.server = RegtestServer.start(chain);
    }

    /** True when the directory is a demo's. */
    public static boolean isIn(Path data) {
        return Files.exists(DataDirectory.chainTerms(data)) && Files.isDirectory(DataDirectory.chain(data));
    }

    /**
     * @param network of the demo's own chain, or of the one that it mines along
     * @throws ConfigurationException when the chain is in use or cannot be used
     */
    public static StoppedDemo open(Path data, Network network) {
        ChainTerms terms = ChainTerms.of(data, null, () -> {
            throw new ConfigurationException("--data", "has no chain", "Name the directory that demo was given");
        });
        OptionalInt mergedId = network.rules().chainId();
        return new StoppedDemo(RegtestChain.builder()
                .network(mergedId.isPresent() ? DemoCoin.withMaturity(network, terms.maturity()) : network)
                .proofOfWork(ProofOfWorks.byName(network.algorithm()))
                .mergedChainId(mergedId.orElse(0))
                .coinbaseMaturity(terms.maturity())
                .bits(terms.bits())
                .directory(mergedId.isPresent() ? DataDirectory.mergedChain(data) : DataDirectory.chain(data))
                .build());
    }

    /** The daemon with the wallet. */
    public NodeEndpoint endpoint() {
        return NodeEndpoint.parse(server.url());
    }

    @Override
    public void close() {
        server.close();
        chain.close();
    }
}
