package io.otedama.pool;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.internal.Directories;
import io.otedama.pool.regions.ShareMiner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** A real {@code litecoind} with a funded wallet for the pool, and another whose receipts are the tests' oracle. */
final class BackupChain implements AutoCloseable {
    /** The fee keeps a share, which is worth half a block, affordable. */
    static final String FPPS = "payout: \"fpps:reserve=10000000000000,fee=90%\"\n";

    /** The wallet covers this reserve, so the funds check passes. */
    static final String FUNDED_FPPS = "payout: \"fpps:reserve=40000000000,fee=90%\"\n";

    static final String NAMED_ACCOUNTS = "accounts: {logins: both, addressDelay: 0}\n";

    private static final String POOL = "pool";
    private static final String CUSTOMERS = "customers";
    private static final int FUNDING_BLOCKS = 110;

    private final RealDaemon daemon;
    private final Path walletFile;
    private final String poolAddress;

    BackupChain(Path directory) throws IOException {
        daemon = new RealDaemon(RealNode.requireOrSkip(), directory.resolve("daemon"), RealCoin.LITECOIN);
        daemon.start();
        walletFile = directory.resolve("daemon/node0/regtest/wallets/" + POOL + "/wallet.dat");
        poolAddress = daemon.newAddress();
        daemon.call("createwallet", CUSTOMERS);
        generate(FUNDING_BLOCKS);
    }

    /** Returns the settings of a pool without a wallet. A block is worth two of its shares. */
    String mining() {
        return "nodes: %s\naddress: %s\ndifficulty: 0.00002\n".formatted(daemon.url(), poolAddress);
    }

    String paying(String approval) {
        return paying(approval, rpcUrl().getPort());
    }

    /** Returns the settings of a pool that pays every five seconds, and reaches its wallet on this port. */
    String paying(String approval, int walletPort) {
        return mining() + """
                wallet: http://%s:%s@127.0.0.1:%d/wallet/%s
                payments: {interval: 0, threshold: 10000, feeRate: 10000, confirmations: 1, approval: %s}
                """.formatted(LitecoinNode.USER, LitecoinNode.PASSWORD, walletPort, POOL, approval);
    }

    URI rpcUrl() {
        return daemon.node().rpcUrl();
    }

    String newAddress() {
        return daemon.node().callWallet(CUSTOMERS, "getnewaddress").asText();
    }

    /** Has the daemon mine blocks, which fund the pool's wallet but are not the pool's. */
    void generate(int blocks) {
        daemon.call("generatetoaddress", blocks, poolAddress);
    }

    /** Returns the block, whose coinbase pays the address. */
    Hash256 generateTo(String address) {
        return Hash256.ofDisplay(
                daemon.call("generatetoaddress", 1, address).get(0).asText());
    }

    JsonNode callPoolWallet(String method, Object... parameters) {
        return daemon.node().callWallet(POOL, method, parameters);
    }

    /** Replaces the pool's wallet with a file from {@code backupwallet}, and loads that. */
    void replacePoolWallet(Path backup) throws IOException {
        daemon.call("unloadwallet", POOL);
        Directories.delete(walletFile.getParent());
        Files.createDirectory(walletFile.getParent());
        Files.copy(backup, walletFile);
        daemon.call("loadwallet", POOL);
    }

    /** Replaces the newest block by two others. */
    void orphan(Hash256 tip) {
        daemon.call("invalidateblock", tip.toString());
        generate(2);
    }

    void mineShares(BackupHost pool, String login, int count) {
        try (ShareMiner miner = new ShareMiner(pool.stratumPort(), login)) {
            for (int i = 0; i < count; i++) {
                miner.mine(daemon.node().tip(), false);
            }
        }
    }

    /** Mines a block through the pool, and waits until it is the tip. */
    Hash256 mineBlock(BackupHost pool, String login) {
        try (ShareMiner miner = new ShareMiner(pool.stratumPort(), login)) {
            Hash256 block = miner.mine(daemon.node().tip(), true);
            RestorablePool.until(() -> daemon.node().tip().equals(block.toString()));
            return block;
        }
    }

    /** Mines two shares at an {@code fpps} pool, and waits until a payment to their address is broadcast. */
    void mineUntilPaid(BackupHost pool, String address) {
        long before = received(address);
        mineShares(pool, address, 2);
        generate(1);
        await().pollInterval(BackupHost.POLL).until(() -> received(address) > before);
    }

    long reward(Hash256 block) {
        return daemon.call("getblock", block.toString(), 2)
                .requiredAt("/tx/0/vout")
                .valueStream()
                .mapToLong(output -> LitecoinWallet.units(output.path("value")))
                .sum();
    }

    boolean hasUnconfirmedPayment() {
        return !daemon.call("getrawmempool").isEmpty();
    }

    void confirmPayments() {
        if (hasUnconfirmedPayment()) {
            generate(1);
        }
    }

    long received(String address) {
        return received(List.of(address));
    }

    /** Returns what the addresses have received in the chain and the mempool, also from immature coinbases. */
    long received(Collection<String> addresses) {
        JsonNode entries = daemon.node().callWallet(CUSTOMERS, "listtransactions", "*", Integer.MAX_VALUE);
        return entries.valueStream()
                .filter(entry -> addresses.contains(entry.path("address").asText()))
                .mapToLong(entry -> LitecoinWallet.units(entry.path("amount")))
                .sum();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
