package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.pool.testkit.SolvedShare;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** A real {@code bitcoind} with an empty wallet for the pool, and another whose receipts are the tests' oracle. */
final class ReconciliationChain implements AutoCloseable {
    private static final String POOL = "pool";
    private static final String CUSTOMERS = "customers";
    private static final String NOBODY = "raw(51)";

    private final RealDaemon daemon;

    ReconciliationChain(Path directory) throws IOException {
        Path bitcoind =
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        daemon = new RealDaemon(bitcoind, directory.resolve("daemon"), RealCoin.BITCOIN);
        daemon.start();
        daemon.call("createwallet", CUSTOMERS);
        generate(1);
    }

    /** Returns the settings of a pool at which some shares are not blocks. */
    String mining() {
        return "nodes: %s\ndifficulty: 0.0000000003\n".formatted(daemon.url());
    }

    String walletUrl() {
        return daemon.url() + "/wallet/" + POOL;
    }

    JsonNode callPoolWallet(String method, Object... parameters) {
        return daemon.node().callWallet(POOL, method, parameters);
    }

    String newPoolAddress() {
        return callPoolWallet("getnewaddress").asText();
    }

    String newAddress() {
        return daemon.node().callWallet(CUSTOMERS, "getnewaddress").asText();
    }

    /** Mines blocks that pay nobody, and confirm what is in the mempool. */
    void generate(int blocks) {
        daemon.call("generatetodescriptor", blocks, NOBODY);
    }

    void generateTo(String address) {
        daemon.call("generatetoaddress", 1, address);
    }

    /** Replaces the block of one of the pool's transactions, and all later ones, by a longer branch without transactions. */
    void unconfirm(String txid) {
        JsonNode transaction = callPoolWallet("gettransaction", txid);
        daemon.call("invalidateblock", transaction.required("blockhash").asText());
        // A new address, because an identical block would be invalid too.
        String address = newAddress();
        for (int i = 0; i <= transaction.required("confirmations").asInt(); i++) {
            daemon.call("generateblock", address, List.of());
        }
        assertThat(mempool()).contains(txid);
    }

    List<String> mempool() {
        return daemon.call("getrawmempool").valueStream().map(JsonNode::asText).toList();
    }

    /** Submits shares on the tip. If the last one is to be a block, waits until the daemon has it. */
    void mine(BackupHost pool, String login, int shares, boolean endsWithBlock) {
        String tip = daemon.node().tip();
        try (StratumClient miner = StratumClient.builder()
                .server("127.0.0.1", pool.stratumPort())
                .user(login + ".rig")
                .build()) {
            miner.start().join();
            for (int share = 1; share <= shares; share++) {
                StratumJob job = await("a job on " + tip)
                        .pollDelay(Duration.ZERO)
                        .until(
                                miner::currentJob,
                                newest -> newest != null
                                        && newest.previousBlock().toString().equals(tip));
                SolvedShare solved = SolvedShare.find(job, endsWithBlock && share == shares, share, job.time(), 0);
                assertThat(solved.submit(miner).accepted()).isTrue();
            }
        }
        RestorablePool.until(() -> daemon.node().tip().equals(tip) != endsWithBlock);
    }

    /** Returns what the addresses have received in the chain and the mempool, without replaced transactions. */
    long received(Collection<String> addresses) {
        return daemon.node()
                .callWallet(CUSTOMERS, "listunspent", 0, Integer.MAX_VALUE, addresses)
                .valueStream()
                .mapToLong(output -> LitecoinWallet.units(output.required("amount")))
                .sum();
    }

    /** Returns the pool's coins, including those that it has locked. */
    long poolFunds() {
        return LitecoinWallet.units(callPoolWallet("getbalances").requiredAt("/mine/trusted"));
    }

    @Override
    public void close() {
        daemon.close();
    }
}
