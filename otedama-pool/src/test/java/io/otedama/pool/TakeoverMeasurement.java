package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Threads;
import io.otedama.pool.regions.ShareMiner;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Prints what the loss of a region costs, at the default backup interval and with the command given at once. */
@Tag(Tags.MANUAL)
@Timeout(900)
class TakeoverMeasurement {
    private static final int SHARES = 500;

    @TempDir
    Path directory;

    private final List<Long> acknowledgedNs = new CopyOnWriteArrayList<>();

    @Test
    void loseTheMainRegion() throws Exception {
        try (BackupChain chain = new BackupChain(directory)) {
            String settings = chain.paying("automatic") + "payout: pplns\nbackup: {to: "
                    + Files.createDirectory(directory.resolve("target")) + "}\n";
            try (TwoRegions regions = new TwoRegions(directory, TwoRegions.MAIN, settings, settings)) {
                regions.start();
                regions.process("s").awaitErr("ready to take over");
                measure(regions, chain);
            }
        }
    }

    private void measure(TwoRegions regions, BackupChain chain) throws Exception {
        BackupHost leader = regions.leader();
        BackupHost standby = regions.host("s");
        String address = chain.newAddress();
        String tip = chain.callPoolWallet("getbestblockhash").asText();
        long lossNs;
        try (ShareMiner miner = new ShareMiner(leader.stratumPort(), address)) {
            CompletableFuture<?> mining = CompletableFuture.runAsync(
                    () -> {
                        while (Threads.sleep(20)) {
                            miner.mine(tip, false);
                            acknowledgedNs.add(System.nanoTime());
                        }
                    },
                    task -> Threads.expendable("miner", task).start());
            await().atMost(Duration.ofMinutes(5)).until(() -> mining.isDone() || acknowledgedNs.size() >= SHARES);
            assertThat(mining).isNotDone();
            lossNs = System.nanoTime();
            regions.cut();
            TwoRegions.MAIN.forEach(name -> regions.process(name).close());
        }
        try (PoolProcess command = regions.takeOver()) {
            regions.process("s").awaitPort();
            chain.mineShares(standby, address, 1);
            double outageSeconds = (System.nanoTime() - lossNs) / 1e9;
            assertThat(command.awaitExit()).as(command.err()).isZero();

            long keptRecords = Long.parseLong(command.out().get(0).replaceFirst(".*records=(\\d+).*", "$1"));
            int keptShares = Math.min(standby.count(RecordType.SHARE) - 1, acknowledgedNs.size());
            System.out.printf(
                    Locale.ROOT,
                    "%s%n%s%ntakeover: %d ms each way, %.0f shares a second%n"
                            + "takeover: lost %d records, with %d acknowledged shares; the last share kept is from %.2f s before the loss (goal 1 s)%n"
                            + "takeover: first share accepted %.1f s after the loss (goal 30 s)%n",
                    command.out().get(0),
                    command.err(),
                    DelayProxy.DELAY_MS,
                    acknowledgedNs.size() * 1e9 / (lossNs - acknowledgedNs.get(0)),
                    leader.lastSequence() - keptRecords,
                    acknowledgedNs.size() - keptShares,
                    (lossNs - acknowledgedNs.get(keptShares - 1)) / 1e9,
                    outageSeconds);
        }
    }
}
