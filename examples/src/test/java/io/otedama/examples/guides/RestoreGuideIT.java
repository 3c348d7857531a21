package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class RestoreGuideIT extends GuideRunner {
    private final Excerpt restoreAndRun = block("restore --config");

    RestoreGuideIT() {
        super("docs/runbooks/restore.md");
    }

    @Test
    void aRestoredPoolPaysNobodyTwice() throws Exception {
        loseTheDiskAfterAPayment(host("pool"));
        restoreAnOldCopyThatLacksAPayment(host("server"));
    }

    /** Starts a node with a wallet, and writes the settings of a pool that pays from it. */
    static Daemon setUpPayingPool(Host host) throws Exception {
        Daemon node = Daemon.bitcoind(host, Daemon.LOGIN);
        host.saveSettings("nodes: %1$s\nwallet: %1$s/wallet/pool\naddress: %2$s\npayout: prop:fee=1%%\ndata: pool\n"
                .formatted(Daemon.URL, node.createWallet("pool")));
        return node;
    }

    private void loseTheDiskAfterAPayment(Host host) throws Exception {
        Daemon node = setUpPayingPool(host);
        host.addSettings("pool.yaml", "backup:\n  to: " + Files.createDirectory(host.path("second-disk")) + "\n");
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");
        String adminKey = pool.adminKey();
        pool.mineBlock(node, MINER);
        node.generate(101);
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isEqualByComparingTo("49.5");
        pool.command().kill();

        host.run("rm -r pool");
        RunningPool restored = host.startPool(restoreAndRun.text());

        assertThat(restored.command().output()).contains(page.inline("complete=true"));
        assertPaysOnlyTheNextBlock(restored, node, adminKey);
        restored.command().kill();
    }

    private void restoreAnOldCopyThatLacksAPayment(Host host) throws Exception {
        Daemon node = setUpPayingPool(host);
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");
        String adminKey = pool.adminKey();
        pool.mineBlock(node, MINER);
        pool.command().awaitOutput("block 1 is IN_CHAIN");
        host.run(Host.OTEDAMA + " backup backups --data pool");
        node.generate(101);
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isEqualByComparingTo("49.5");
        pool.command().kill();

        host.fillIn("BACKUP", "backups");
        host.fillIn("NEW_DIRECTORY", "pool-copy");
        host.run(page.inline("otedama restore BACKUP"));
        host.addSettings("pool.yaml", "data: pool-copy\n");
        RunningPool restored = host.startPool(Host.OTEDAMA + " run");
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
