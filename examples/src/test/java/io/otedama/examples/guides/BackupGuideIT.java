package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.otedama.testkit.Tags;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class BackupGuideIT extends GuideRunner {
    private static final String WALLET = Daemon.URL + "/wallet/pool";

    private final Excerpt toDirectory = block("to: /mnt");
    private final Excerpt toBucket = block("to: s3");
    private final Excerpt verify = block("restore --verify");
    private final Excerpt restoreAndRun = block("restore --config");
    private final Excerpt demos = block("demo --data");
    private final Excerpt backUpAndRestore = block("restore backups");

    BackupGuideIT() {
        super("docs/guides/backup.md");
    }

    @Test
    void restoredLedgerMatchesOriginalAndPaysNobodyTwice() throws Exception {
        loseTheDiskAfterAPayment(host("pool"));
        verifyABucketWithAWrongAccessKey(host("monitor"));

        Host laptop = host("laptop");
        String digest = laptop.run(demos.text()).awaitOutput("^ledger: equal .* digest=(\\w+)");
        assertThat(laptop.run(backUpAndRestore.text()).output()).contains("digest=" + digest);

        restoreABackupThatLacksAPayment(host("server"));
    }

    private static Daemon setUpPayingPool(Host host) throws Exception {
        Daemon node = Daemon.bitcoind(host, Daemon.LOGIN);
        host.saveSettings("nodes: %s\nwallet: %s\naddress: %s\npayout: prop:fee=1%%\ndata: pool\n"
                .formatted(Daemon.URL, WALLET, node.createWallet("pool")));
        return node;
    }

    private void loseTheDiskAfterAPayment(Host host) throws Exception {
        Daemon node = setUpPayingPool(host);
        host.fillIn(
                "/mnt/backup/otedama",
                Files.createDirectory(host.path("second-disk")).toString());
        host.addSettings("pool.yaml", toDirectory.text());
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");
        String adminKey = pool.adminKey();
        pool.mineBlock(node, MINER);
        node.generate(101);
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isEqualByComparingTo("49.5");
        assertThat(host.run(verify.text()).output()).contains("complete=true");
        pool.command().kill();

        host.run("rm -r pool");
        RunningPool restored = host.startPool(restoreAndRun.text());

        assertPaysOnlyTheNextBlock(restored, node, adminKey);
    }

    /** {@code S3TargetIT} has a real server. This one only shows that every key of the guide's section is used. */
    private void verifyABucketWithAWrongAccessKey(Host host) throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer s3 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), host.port(9000)), 0);
        s3.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        s3.start();
        try {
            host.fillIn("https://s3.example.com", "http://127.0.0.1:9000");
            host.export("S3_ACCESS_KEY", "wrong-id");
            host.export("S3_SECRET_KEY", "secret");
            host.export("BACKUP_KEY", "a1".repeat(32));
            host.saveSettings(toBucket.text());
            assertThat(host.path("pool.yaml")).content().contains("endpoint: http://127.0.0.1:" + host.port(9000));

            assertThat(host.start(verify.text()).awaitExit()).isEqualTo(1);
            assertThat(requests).first().asString().contains("/pool-backups", "Credential=wrong-id/");
        } finally {
            s3.stop(0);
        }
    }

    private void restoreABackupThatLacksAPayment(Host host) throws Exception {
        Daemon node = setUpPayingPool(host);
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");
        String adminKey = pool.adminKey();
        pool.mineBlock(node, MINER);
        pool.command().awaitOutput("block 1 is IN_CHAIN");
        host.run(backUpAndRestore.text());
        node.generate(101);
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isEqualByComparingTo("49.5");
        pool.command().kill();

        host.addSettings("pool.yaml", "data: pool-copy\n");
        RunningPool restored = host.startPool(Host.OTEDAMA + " " + page.inline("run --config"));
        restored.command().awaitOutput("block 1 is MATURE");
        restored.command().stop();
        host.run(Host.OTEDAMA + " " + page.inline("payout book all"));

        assertPaysOnlyTheNextBlock(host.startPool(Host.OTEDAMA + " run"), node, adminKey);
    }

    private static void assertPaysOnlyTheNextBlock(RunningPool restored, Daemon node, String adminKey) {
        String secondMiner = node.createWallet("miner");
        restored.mineBlock(node, secondMiner);
        node.generate(101);
        assertThat(restored.awaitPayment(adminKey, node, secondMiner)).isEqualByComparingTo("49.5");
        assertThat(node.balance(MINER)).isEqualByComparingTo("49.5");
    }
}
