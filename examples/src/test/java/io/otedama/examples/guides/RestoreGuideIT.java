package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class RestoreGuideIT extends GuideRunner {
    private final Excerpt restoreAndRun = block("restore --config");
    private final Excerpt complete = block("complete=true");
    private final Excerpt restoreCopy = block("restore BACKUP");
    private final Excerpt showSheet = block("ledger reconcile\\n");
    private final Excerpt sheet = block("^Lost income");
    private final Excerpt approveSheet = block("--approve");
    private final Excerpt exportSheet = command("--csv");
    private final Excerpt showEditedSheet = command("--edits");

    RestoreGuideIT() {
        super("docs/runbooks/restore.md", "docs/appendix/old-copies.md");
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

        restored.command().assertShows(BackupGuideIT.withoutTime(complete));
        String secondMiner = node.createWallet("miner");
        restored.mineBlock(node, secondMiner);
        node.generate(101);
        assertThat(restored.awaitPayment(adminKey, node, secondMiner)).isEqualByComparingTo("49.5");
        assertThat(node.balance(MINER)).isEqualByComparingTo("49.5");
        restored.command().kill();
    }

    /**
     * The copy has the first miner's block. It lacks that block's payment, a newcomer's block and payment, and the block of a
     * third miner, who was not paid yet. Only the operator's records show who earned that.
     */
    private void restoreAnOldCopyThatLacksAPayment(Host host) throws Exception {
        Daemon node = setUpPayingPool(host);
        String newcomer = node.createWallet("miners");
        String unpaid = node.newAddress("miners");
        RunningPool pool = host.startPool(Host.OTEDAMA + " run");
        String adminKey = pool.adminKey();
        pool.mineBlock(node, MINER);
        pool.command().awaitOutput("block 1 is IN_CHAIN");
        host.run(Host.OTEDAMA + " backup backups --data pool");
        pool.mineBlock(node, newcomer);
        node.generate(101);
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isEqualByComparingTo("49.5");
        assertThat(pool.awaitPayment(adminKey, node, newcomer)).isEqualByComparingTo("49.5");
        pool.mineBlock(node, unpaid);
        pool.command().kill();

        RunningPool restored = restore(host, "pool-copy");
        assertThat(host.run(showSheet.text()).output()).contains("yet to mature", "cannot be approved yet");
        node.generate(101);
        assertThat(awaitSheet(host).output()).contains("who earned 49.5");

        host.run(exportSheet.text());
        fillPart(host.path("sheet.csv"), unpaid, "49.5");
        fillPart(host.path("sheet.csv"), "pool:fee", "1");
        String approval =
                host.run(showEditedSheet.text()).awaitOutput("^ *(\\S*otedama ledger reconcile .*--approve \\w+)");
        host.run(approval);

        assertThat(restored.awaitPayment(adminKey, node, unpaid)).isEqualByComparingTo("49.5");
        assertPaidOnce(node, List.of(MINER, newcomer, unpaid));
        restored.command().kill();

        // Now the wallet has paid all of the lost income, so the same copy needs no edits.
        restored = restore(host, "second-copy");
        Command shown = awaitSheet(host);
        shown.assertShows(sheet.text().replaceAll("alice|bob|carol", MINER));
        host.fillIn("ID", shown.awaitOutput("--approve (\\w+)"));
        host.run(approveSheet.text());

        String later = node.newAddress("miners");
        restored.mineBlock(node, later);
        node.generate(101);
        assertThat(restored.awaitPayment(adminKey, node, later)).isEqualByComparingTo("24.75");
        assertPaidOnce(node, List.of(MINER, newcomer, unpaid));
    }

    private RunningPool restore(Host host, String directory) throws IOException {
        host.fillIn("BACKUP", "backups");
        host.fillIn("NEW_DIRECTORY", directory);
        host.run(restoreCopy.text());
        host.addSettings("pool.yaml", "data: " + directory + "\n");
        return host.startPool(Host.OTEDAMA + " run");
    }

    private Command awaitSheet(Host host) {
        return await("a sheet that waits for nothing")
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> host.run(showSheet.text()),
                        shown -> !shown.output().contains("Repeat this command later"));
    }

    /** Fills an account's part as a spreadsheet's user would, in a new line if the account has none. */
    private static void fillPart(Path sheet, String account, String coins) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(sheet));
        List<String> headings = List.of(lines.get(0).split(","));
        String start = "account," + account + ",";
        String line = lines.stream()
                .filter(existing -> existing.startsWith(start))
                .findFirst()
                .orElse(start + ",".repeat(headings.size() - 3));
        String[] cells = line.split(",", -1);
        cells[headings.indexOf("part")] = coins;
        lines.remove(line);
        lines.add(String.join(",", cells));
        Files.write(sheet, lines);
    }

    private static void assertPaidOnce(Daemon node, List<String> miners) {
        assertThat(miners)
                .map(node::balance)
                .allSatisfy(coins -> assertThat(coins).isEqualByComparingTo("49.5"));
    }
}
