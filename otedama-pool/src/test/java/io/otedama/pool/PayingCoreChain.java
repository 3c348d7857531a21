package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWorks;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A {@link PayingChain} on a Bitcoin-like daemon. */
final class PayingCoreChain implements PayingChain {
    private static final String POOL = "pool";
    private static final String CUSTOMERS = "customers";
    private static final int CONFIRMATIONS = 6;

    private final RealDaemon daemon;
    private final RealCoin coin;
    private final String poolAddress;
    private final String otherMiner;

    PayingCoreChain(Path executable, Path directory, RealCoin coin) throws IOException {
        this.coin = coin;
        this.daemon = new RealDaemon(executable, directory.resolve("daemon"), coin);
        daemon.start();
        this.poolAddress = daemon.newAddress();
        daemon.call("createwallet", CUSTOMERS);
        this.otherMiner = newAddress();
        generate(1, otherMiner);
    }

    @Override
    public String settings() {
        return settings(rpcUrl().getPort());
    }

    /** Returns the settings of a pool that reaches its wallet through a proxy on this port. */
    String settings(int walletPort) {
        return """
                nodes: %s
                wallet: http://%s:%s@127.0.0.1:%d/wallet/%s
                address: %s
                difficulty: 0.000000001
                """.formatted(daemon.url(), LitecoinNode.USER, LitecoinNode.PASSWORD, walletPort, POOL, poolAddress);
    }

    URI rpcUrl() {
        return daemon.node().rpcUrl();
    }

    /** Gives the pool's wallet one spendable UTXO. */
    void fund() {
        generate(1, poolAddress);
        matureRewards();
    }

    @Override
    public String newAddress() {
        return daemon.node().callWallet(CUSTOMERS, "getnewaddress").asText();
    }

    @Override
    public long mine(Otedama pool, String login) throws Exception {
        StepMiner.awaitWorkOn(pool.pool(), Hash256.ofDisplay(daemon.node().tip()));
        try (StepMiner miner =
                new StepMiner(pool.stratumAddress().getPort(), ProofOfWorks.of(coin.regtest()), login, "step/1.0")) {
            miner.mine(1);
            String block = miner.found().get(0).toString();
            RestorablePool.until(() -> daemon.node().tip().equals(block));
            return LitecoinWallet.units(daemon.call("getblock", block, 2).requiredAt("/tx/0/vout/0/value"));
        }
    }

    @Override
    public void matureRewards() {
        generate(Network.COINBASE_MATURITY, otherMiner);
    }

    @Override
    public void confirmPayments() {
        generate(CONFIRMATIONS, otherMiner);
    }

    private void generate(int blocks, String address) {
        daemon.call("generatetoaddress", blocks, address);
    }

    @Override
    public Map<String, Long> received(String address) {
        Map<String, Long> received = new HashMap<>();
        for (JsonNode entry : daemon.node().callWallet(CUSTOMERS, "listtransactions", "*", Integer.MAX_VALUE)) {
            if (entry.path("address").asText().equals(address)) {
                received.merge(entry.required("txid").asText(), LitecoinWallet.units(entry.path("amount")), Long::sum);
            }
        }
        return received;
    }

    @Override
    public void close() {
        daemon.close();
    }
}
