package io.otedama.pool;

import static org.awaitility.Awaitility.await;

import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.test.TestMiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Unpacks data directories with their chain, and configures pools as the release that wrote them did. */
final class ReleasedPools implements AutoCloseable {
    static final String SERVER = "eu1";

    private static final String MAIN = "pool";
    private static final AccountPolicy NAMES_AND_ADDRESSES =
            AccountPolicy.defaults().withLogins(Logins.BOTH);
    static final PaymentPolicy ON_REQUEST = PaymentPolicy.defaults()
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(200))
            .withConfirmations(1);
    private static final byte[] OP_TRUE = {0x51};

    final Path root;
    final ReleasedTranscript released;
    final RegtestChain chain;
    final InMemoryRegionTransport transport = new InMemoryRegionTransport();

    private final RegtestServer node;

    ReleasedPools(String name, Path parent) throws IOException {
        root = ReleasedDirectories.unpack(name, parent);
        released = ReleasedTranscript.of(name);
        chain = RegtestChain.builder()
                .bits(0x2000ffff)
                .transactionsPerBlock(0)
                .replacesTransactions(false) // An open payment ages, and a fee bump would change the ledger.
                .directory(root.resolve("chain"))
                .build();
        node = RegtestServer.start(chain);
    }

    /** Returns a pool that pays only on request. */
    OtedamaBuilder fppsPool() {
        return pool(MAIN)
                .address(released.value("address"))
                .accounts(NAMES_AND_ADDRESSES)
                .payout("fpps:reserve=20000000000,fee=200")
                .wallet(node.url())
                .payments(ON_REQUEST);
    }

    /** Returns a pool that pays only on request, and whose threshold Bob never reaches. */
    OtedamaBuilder pplnsPool(String data) {
        return pool(data)
                .address(released.value("address"))
                .payout("pplns:fee=200")
                .wallet(node.url())
                .payments(ON_REQUEST.withThresholds(Map.of(ReleasedDirectories.BOB, 100_000_000_000L)));
    }

    /** Returns a {@link #pplnsPool} with named accounts, which it alerts through this stand-in for Telegram. */
    OtedamaBuilder hostingPool(String telegramUrl) {
        return pplnsPool(MAIN)
                .accounts(NAMES_AND_ADDRESSES.withSelfService(true))
                .notifications(new NotifyTarget(
                        NotifyTarget.Form.TELEGRAM,
                        "1",
                        "1:token",
                        telegramUrl,
                        "",
                        List.of("alarms"),
                        Duration.ZERO,
                        "",
                        true));
    }

    /** Writes {@code signer.yaml} under the root, and returns its path. */
    Path writeSignerSettings() throws IOException {
        return Files.write(
                root.resolve("signer.yaml"),
                List.of(
                        "wallet: " + node.url(),
                        "listen: 127.0.0.1:0",
                        "data: " + root.resolve("signer"),
                        "dailyLimit: 70000"));
    }

    OtedamaBuilder mainPool() {
        return pool(MAIN)
                .address(released.value("address"))
                .accounts(NAMES_AND_ADDRESSES)
                .payout("pplns:fee=200")
                .manualPayments(true)
                .regionTransport(transport)
                .regions(regions -> regions.server(SERVER, publicKey(SERVER)));
    }

    OtedamaBuilder regionalServer() {
        return pool(SERVER)
                .regionTransport(transport)
                .region(region -> region.name(SERVER).mainKey(mainKey()));
    }

    String mainKey() {
        return publicKey(MAIN);
    }

    private String publicKey(String data) {
        return released.output("regions key --data " + data).get(0);
    }

    private OtedamaBuilder pool(String data) {
        return Otedama.builder()
                .node(node.url())
                .listen("127.0.0.1:0")
                .noDashboard()
                .data(root.resolve(data))
                .difficulty(Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1));
    }

    void mineShare(Otedama pool, String account) {
        try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), account + ".rig", "x")) {
            miner.mineShares(1);
        }
    }

    void payAndConfirm(Otedama pool) {
        await().until(() -> pool.payouts().runNow().join(), status -> status.openPayments() > 0);
        confirmPayments(pool);
    }

    /** Adds somebody else's block, which credits the open shares and confirms the open payments. */
    void confirmPayments(Otedama pool) {
        StepMiner.awaitWorkOn(pool.pool(), chain.mineBlock(OP_TRUE).hash());
        await().until(() -> pool.payouts().refresh().join().openPayments() == 0);
    }

    /** See {@link ReleasedTranscript#run}. */
    List<String> run(String command) {
        return ReleasedTranscript.run(root, command);
    }

    @Override
    public void close() {
        try (chain) {
            node.close();
        }
    }
}
