package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class BackupGuideIT extends GuideRunner {
    private static final String WALLET = Daemon.URL + "/wallet/pool";

    private final Excerpt demos = block("demo --data");
    private final Excerpt backUpAndRestore = block("restore backups");

    BackupGuideIT() {
        super("docs/backup.md");
    }

    @Test
    void restoredLedgerMatchesOriginalAndPaysNobodyTwice() throws Exception {
        Host laptop = host("laptop");
        String digest = laptop.run(demos.text()).awaitOutput("^ledger: equal .* digest=(\\w+)");
        assertThat(laptop.run(backUpAndRestore.text()).output()).contains("digest=" + digest);

        restoreABackupThatLacksAPayment(host("server"));
    }

    private void restoreABackupThatLacksAPayment(Host host) throws Exception {
        Daemon node = Daemon.bitcoind(host, Daemon.LOGIN);
        host.saveSettings("nodes: %s\nwallet: %s\naddress: %s\npayout: prop:fee=1%%\ndata: pool\n"
                .formatted(Daemon.URL, WALLET, node.createWallet("pool")));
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

        restored = host.startPool(Host.OTEDAMA + " run");
        String secondMiner = node.createWallet("miner");
        restored.mineBlock(node, secondMiner);
        node.generate(101);
        assertThat(restored.awaitPayment(adminKey, node, secondMiner)).isEqualByComparingTo("49.5");
        assertThat(node.balance(MINER)).isEqualByComparingTo("49.5");
    }
}
