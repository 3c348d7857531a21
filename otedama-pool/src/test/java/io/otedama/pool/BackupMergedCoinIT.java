package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A named account earns Litecoin and a merged coin, on the embedded chain, from a pool that loses its disk. */
@Tag(Tags.LONG)
class BackupMergedCoinIT extends BackupOnLitecoin {
    private static final String FIRST_DOGE_ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String SECOND_DOGE_ADDRESS = "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r";

    enum Coin {
        LTC,
        DOGE
    }

    private final Map<Coin, Long> earned = new EnumMap<>(Coin.class);
    private RegtestChain doge;
    private RegtestServer dogeDaemon;
    private CuttingProxy dogeWallet;
    private Map<Coin, String> firstAddresses;
    private Map<Coin, String> secondAddresses;
    private BackupHost pool;

    @BeforeEach
    void startMergedChain() throws IOException {
        doge = track(RegtestChain.builder()
                .network(Network.named("dogecoin-regtest").orElseThrow())
                .proofOfWork(new ScryptProofOfWork())
                .transactionsPerBlock(0) // Their fees would differ between templates.
                .mergedChainId(98)
                .build());
        dogeDaemon = track(RegtestServer.start(doge));
        dogeWallet = track(new CuttingProxy(dogeDaemon.endpoint()));
        firstAddresses = Map.of(Coin.LTC, alice, Coin.DOGE, FIRST_DOGE_ADDRESS);
        secondAddresses = Map.of(Coin.LTC, bob, Coin.DOGE, SECOND_DOGE_ADDRESS);
    }

    @Test
    void mergedPaymentIsMadeOnceIfDiskIsLostBeforeOrAfterItsBroadcast() throws Exception {
        startPool("automatic");
        for (boolean isBroadcast : List.of(false, true)) {
            AtomicBoolean isKilled = new AtomicBoolean();
            dogeWallet.cut("sendrawtransaction", isBroadcast, () -> {
                pool.kill();
                isKilled.set(true);
            });
            long paidBefore = earned.getOrDefault(Coin.DOGE, 0L);
            earnBothCoins();
            await().untilTrue(isKilled);
            pool.loseDisk();
            doge.mineBlock();
            assertThat(received(Coin.DOGE, firstAddresses)).isEqualTo(isBroadcast ? earned.get(Coin.DOGE) : paidBefore);

            pool.restore();
            pool.startProcess();
            awaitPaid(firstAddresses);
            restartOnCurrentTips();
        }
        earnBothCoins();
        awaitPaid(firstAddresses);
        pool.awaitHealthy();
    }

    /** The backup loses Carol's change of both addresses, and the payment of one coin that followed. */
    @ParameterizedTest
    @EnumSource
    void paymentThatIsCutFromTheLogSuspendsNamedAccountsInBothCoins(Coin paid) throws Exception {
        startPool("held");
        earnBothCoins();
        for (Coin coin : Coin.values()) {
            await().pollInterval(BackupHost.POLL).until(() -> balance(coin, "carol", "payable") > 0);
        }
        pool.awaitBackup();
        List<String> kept = logObjects();
        payCarolAt(secondAddresses);
        approve(paid);
        awaitReceived(paid, secondAddresses);
        pool.loseDisk();
        cutLog(kept);

        pool.restore();
        pool.startProcess();
        for (Coin coin : Coin.values()) {
            await().pollInterval(BackupHost.POLL)
                    .untilAsserted(() -> assertThat(pool.run("payout", "plan", "--coin=" + coin))
                            .contains("transfers suspended"));
            approve(coin);
        }
        pool.awaitHealth("TRANSFERS_SUSPENDED");
        confirmPayments();
        assertNothingReceived(firstAddresses);

        payCarolAt(secondAddresses);
        pool.run("payout", "book", "all", "--coin=" + paid, "--charge", secondAddresses.get(paid) + "=carol");
        pool.awaitHealth("RESTORE_OPEN");
        assertThat(pool.run("account", "resume")).contains("wasSuspended=true");
        restartOnCurrentTips();
        earnBothCoins();
        for (Coin coin : Coin.values()) {
            await().pollInterval(BackupHost.POLL).until(() -> {
                approve(coin);
                confirmPayments();
                return received(coin, secondAddresses) >= earned.get(coin);
            });
        }
        awaitPaid(secondAddresses);
        assertNothingReceived(firstAddresses);
        pool.run("ledger", "close-restore", "--coin=" + paid);
        pool.awaitHealthy();
    }

    private void startPool(String approval) throws Exception {
        String address = new LitecoinRpc(dogeDaemon.endpoint(), dogeDaemon.user(), dogeDaemon.password())
                .call("getnewaddress")
                .asText();
        String wallet = dogeDaemon.url().replace(":" + dogeDaemon.port(), ":" + dogeWallet.port());
        pool = host(
                "data",
                chain.paying(approval)
                        + BackupChain.NAMED_ACCOUNTS
                        + """
                payout: "prop:fee=0%%"
                merged:
                - chain: dogecoin-regtest
                  nodes: %s
                  address: %s
                  wallet: %s
                  payments: {interval: 0, confirmations: 1, approval: %s}
                """.formatted(dogeDaemon.url(), address, wallet, approval));
        pool.startProcess();
        pool.awaitBackup();
        payCarolAt(firstAddresses);
    }

    /** Only a pool's first job is certain to build on the merged chain's current tip. */
    private void restartOnCurrentTips() throws Exception {
        pool.stop();
        pool.startProcess();
    }

    private void payCarolAt(Map<Coin, String> addresses) throws IOException {
        long version =
                pool.admin("GET", "accounts/carol", "").body().path("version").asLong();
        String payout = "{'payTo':[{'address':'%s','basisPoints':10000}]}";
        String body = "{'version':%d,'payouts':{'LTC':%s,'DOGE':%s}}"
                .formatted(
                        version, payout.formatted(addresses.get(Coin.LTC)), payout.formatted(addresses.get(Coin.DOGE)));
        pool.admin("PUT", "accounts/carol", body).requireSuccess();
    }

    /** Carol finds a block of both chains, whose whole rewards are hers, and they mature. */
    private void earnBothCoins() {
        BlockTemplate next = doge.template();
        earned.merge(Coin.LTC, chain.reward(chain.mineBlock(pool, "carol")), Long::sum);
        earned.merge(Coin.DOGE, next.coinbaseValue(), Long::sum);
        await("the merged block").until(() -> doge.height() == next.height());
        chain.generate(Network.COINBASE_MATURITY);
        doge.mineBlocks(Network.COINBASE_MATURITY + 2); // The first two fund the network fees.
    }

    private void approve(Coin coin) throws IOException {
        pool.admin("POST", "payout/approve?coin=" + coin, "{}").requireSuccess();
    }

    private void confirmPayments() {
        chain.confirmPayments();
        doge.mineBlock();
    }

    private long received(Coin coin, Map<Coin, String> addresses) {
        String address = addresses.get(coin);
        return coin == Coin.LTC ? chain.received(address) : PaymentAudit.received(doge, address);
    }

    private long balance(Coin coin, String account, String bucket) throws IOException {
        return pool.balance(account, bucket, "--coin=" + coin);
    }

    private void awaitReceived(Coin coin, Map<Coin, String> addresses) {
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
            confirmPayments();
            assertThat(received(coin, addresses)).as("%s", coin).isEqualTo(earned.get(coin));
        });
    }

    /** Waits until Carol has received exactly her earnings, and the ledgers owe nothing more. */
    private void awaitPaid(Map<Coin, String> addresses) throws IOException {
        for (Coin coin : Coin.values()) {
            awaitReceived(coin, addresses);
            await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
                confirmPayments();
                assertThat(balance(coin, addresses.get(coin), "paid")).isEqualTo(earned.get(coin));
            });
            for (String account : List.of("carol", addresses.get(coin))) {
                assertThat(balance(coin, account, "payable")).isZero();
            }
            assertThat(received(coin, addresses)).isEqualTo(earned.get(coin));
        }
    }

    private void assertNothingReceived(Map<Coin, String> addresses) {
        for (Coin coin : Coin.values()) {
            assertThat(received(coin, addresses)).as("%s", coin).isZero();
        }
    }
}
