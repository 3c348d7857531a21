package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.pool.embed.Otedama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A {@link PayingChain} on {@code monerod}, with two instances of {@code monero-wallet-rpc}. */
final class PayingMoneroChain implements PayingChain {
    private static final int DECOYS = 30;
    private static final int MATURITY = 60;
    private static final int CONFIRMATIONS = 20;

    private final RandomX randomX = MoneroPrograms.randomX();
    private final Monerod daemon;
    private final MoneroWalletRpc wallet;
    private final MoneroWalletRpc customers;

    PayingMoneroChain(Path directory) throws IOException {
        daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
        wallet = new MoneroWalletRpc(directory.resolve("pool"), daemon);
        customers = new MoneroWalletRpc(directory.resolve("customers"), daemon);
        daemon.generate(DECOYS, MoneroSamples.ALICE);
    }

    Monerod daemon() {
        return daemon;
    }

    MoneroWalletRpc wallet() {
        return wallet;
    }

    @Override
    public String settings() {
        return settings("");
    }

    /** Regtest fees are sixty times those of mainnet, which is above the default limit. */
    String settings(String morePaymentKeys) {
        return """
                family: monero
                nodes: %s
                wallet: %s
                address: %s
                difficulty: 1
                payments: { maxFee: 1000000000000, %s }
                """.formatted(daemon.url(), wallet.url(), wallet.address(), morePaymentKeys);
    }

    @Override
    public String newAddress() {
        return customers.newSubaddress();
    }

    @Override
    public String newExchangeAddress() {
        return customers.newIntegratedAddress();
    }

    /** Returns the pool's address with a payment ID. */
    String integratedPoolAddress() {
        return wallet.newIntegratedAddress();
    }

    @Override
    public long mine(Otedama pool, String login) throws IOException {
        return mine(pool.stratumAddress().getPort(), login);
    }

    long mine(int stratumPort, String login) throws IOException {
        int height = daemon.height() + 1;
        try (RandomXMiner miner = new RandomXMiner(stratumPort, randomX)) {
            assertThat(miner.login(login)).isEqualTo("OK");
            miner.awaitJob(height);
            assertThat(miner.submit(miner.find(share -> true))).isEqualTo("OK");
            miner.awaitJob(height + 1);
        }
        return daemon.call("get_block_header_by_height", Map.of("height", height))
                .requiredAt("/block_header/reward")
                .asLong();
    }

    @Override
    public void matureRewards() {
        daemon.generate(MATURITY, MoneroSamples.ALICE);
    }

    @Override
    public void confirmPayments() {
        daemon.generate(CONFIRMATIONS, MoneroSamples.ALICE);
    }

    @Override
    public Map<String, Long> received(String address) {
        return customers.receipts(address);
    }

    @Override
    public void close() {
        customers.close();
        wallet.close();
        daemon.close();
        randomX.close();
    }
}
