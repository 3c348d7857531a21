package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Directories;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A standby takes over from a region that has its own daemon and copy of the wallet. The chain shows who was paid. */
@Tag(Tags.LONG)
@Timeout(900)
class StandbyRegionIT extends BackupOnLitecoin {
    private static final String PPS = "payout: \"pps:reserve=40000000000,fee=90%\"\n";

    private int relayedHeight;

    @Test
    void nobodyIsPaidTwiceWhenTheOldRegionReturns() throws Exception {
        RealDaemon oldDaemon = daemonWithACopyOfTheWallet();
        String settings = chain.paying("automatic") + PPS + BackupHost.backupTo(target);
        TwoRegions regions = track(new TwoRegions(
                directory,
                List.of("a"),
                settings.replace(
                        chain.rpcUrl().getAuthority(), oldDaemon.node().rpcUrl().getAuthority()),
                settings));
        regions.start();
        BackupHost standby = regions.host("s");
        assertRejected(standby, "the cluster is alive");

        // The standby misses Alice's payment, and Bob's shares, which both regions will then owe.
        chain.mineShares(regions.leader(), alice, 2);
        long withAlicesShares = regions.leader().lastSequence();
        await().until(() -> standby.lastSequence() >= withAlicesShares);
        regions.cut();
        chain.generate(1);
        relayBlocks(oldDaemon);
        String txid = await().pollInterval(BackupHost.POLL)
                .until(() -> oldDaemon.call("getrawmempool"), pending -> !pending.isEmpty())
                .get(0)
                .asText();
        chain.callPoolWallet(
                "sendrawtransaction", oldDaemon.call("getrawtransaction", txid).asText());
        long twoShares = await().pollInterval(BackupHost.POLL).until(() -> chain.received(alice), paid -> paid > 0);
        assertRejected(standby, "a pool is still backing up");
        chain.mineShares(regions.leader(), bob, 2);
        regions.leader().awaitBackup();

        // A frozen region keeps its leader and its claim, like one that is cut off from the backup too.
        regions.signalMainRegion("STOP");
        assertThat(standby.count(RecordType.PAYMENT_INTENT)).isZero();
        assertThat(standby.run("replica", "take-over"))
                .matches("replica: took-over=s records=\\d+ behind=[1-9]\\d* time=\\S+ fenced=true");
        chain.generate(1);
        awaitPaid(standby, bob, twoShares);

        // Its wallet has not seen Bob's payment, so only the fence can stop another one.
        oldDaemon.call("generatetoaddress", 1, chain.newAddress());
        regions.heal();
        regions.signalMainRegion("CONT");
        assertThat(regions.process("a").awaitExit()).isNotZero();
        assertThat(regions.process("a").err()).containsAnyOf("has taken over", "is out of date");
        assertThat(regions.launch("a").awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(regions.process("a").err()).contains("is out of date");
        assertThat(oldDaemon.call("getrawmempool")).isEmpty();

        chain.generate(2);
        relayBlocks(oldDaemon);
        Directories.delete(regions.host("a").data());
        regions.join("a", standby.run("replica", "found"));
        chain.mineUntilPaid(standby, alice);
        awaitPaid(standby, alice, 2 * twoShares);
        awaitPaid(standby, bob, twoShares);
        standby.run("ledger", "verify");
    }

    private static void assertRejected(BackupHost standby, String reason) {
        CommandRun run = standby.attempt("replica", "take-over");
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).contains(reason);
    }

    /** Each settlement carries its remainder, so equal shares can earn a unit more. */
    private void awaitPaid(BackupHost pool, String address, long amount) {
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            chain.confirmPayments();
            assertThat(chain.received(address)).isBetween(amount, amount + 1).isEqualTo(pool.balance(address, "paid"));
        });
    }

    private RealDaemon daemonWithACopyOfTheWallet() throws IOException {
        Path home = directory.resolve("old-daemon");
        RealDaemon daemon = track(new RealDaemon(RealNode.requireOrSkip(), home, RealCoin.LITECOIN));
        Path wallet = Files.createDirectories(home.resolve("node0/regtest/wallets/pool"));
        chain.callPoolWallet("backupwallet", wallet.resolve("wallet.dat").toString());
        daemon.start();
        relayBlocks(daemon);
        return daemon;
    }

    /** The regions' daemons are not connected, so that the test decides what each wallet has seen. */
    private void relayBlocks(RealDaemon daemon) {
        int height = chain.callPoolWallet("getblockcount").asInt();
        while (relayedHeight < height) {
            String hash = chain.callPoolWallet("getblockhash", ++relayedHeight).asText();
            daemon.call("submitblock", chain.callPoolWallet("getblock", hash, 0).asText());
        }
        assertThat(daemon.node().height()).isEqualTo(height);
    }
}
