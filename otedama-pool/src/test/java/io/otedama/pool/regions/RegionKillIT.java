package io.otedama.pool.regions;

import static org.awaitility.Awaitility.await;

import io.otedama.internal.Threads;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Processes get {@code kill -9} while miners submit shares. {@code -Dseed} and {@code -Dkills} vary the run. */
@Tag(Tags.LONG)
class RegionKillIT extends LitecoinRegions {
    private static final int KILLS = Integer.getInteger("kills", 8);
    private static final long SEED = Long.getLong("seed", System.nanoTime());

    private final Random random = new Random(SEED);

    @Test
    void everyShareIsPaidOnceAfterKillsOfRegionsBrokerAndMainPool() throws Throwable {
        usePplns(WIDE_WINDOW);
        sites.start();
        mineDuring(KILLS, () -> crash(sites.eu), () -> crash(sites.us), () -> crash(sites.main), sites.broker::restart);
    }

    @Test
    void everyShareIsPaidOnceAfterKillsOfTheLeader() throws Throwable {
        usePplns(WIDE_WINDOW);
        List<Site> cluster = startCluster();
        sites.eu.start();
        sites.us.start();
        mineDuring(KILLS / 2, () -> {
            Site killed = leaderOf(cluster);
            killed.kill();
            sites.main = leaderOf(cluster);
            follow(killed);
        });
    }

    private static void crash(Site site) throws InterruptedException {
        site.kill();
        site.start();
    }

    private void mineDuring(int kills, Executable... faults) throws Throwable {
        System.out.println("seed " + SEED);
        ScheduledExecutorService pace = Executors.newScheduledThreadPool(3);
        List<ShareMiner> miners = List.of(connect(sites.eu, alice), connect(sites.us, alice), connect(sites.us, bob));
        try {
            for (ShareMiner miner : miners) {
                var unused = pace.scheduleWithFixedDelay(miner::tryShare, 0, 200, TimeUnit.MILLISECONDS);
            }
            for (int i = 0; i < kills; i++) {
                if (i % faults.length == 0) {
                    Collections.shuffle(Arrays.asList(faults), random);
                }
                int shares = acknowledged.size() + 1 + random.nextInt(60);
                await().until(() -> acknowledged.size() >= shares);
                faults[i % faults.length].execute();
            }
        } finally {
            Threads.shutdownOrInterrupt(pace, 60_000);
            miners.forEach(ShareMiner::close);
        }
        // The last kill follows a block at once, so its export may be cut short.
        sites.awaitBooked();
        mineBlock(sites.eu, alice);
        faults[random.nextInt(faults.length)].execute();
        matureAndAssertPaid();
    }

    private List<Site> startCluster() throws Exception {
        List<Site> cluster = List.of(sites.main, sites.like(sites.main, "b"), sites.like(sites.main, "c"));
        List<String> members = cluster.stream()
                .map(site -> site.data().getFileName() + "@127.0.0.1:" + FreePort.find())
                .toList();
        for (Site site : cluster) {
            sites.add(
                    site,
                    "replica: {name: %s, members: %s}\n".formatted(site.data().getFileName(), members));
        }
        String key = Site.command(
                        "replica", "found", "--data", sites.main.data().toString())
                .get(0)
                .replaceFirst(".* ", "");
        sites.main.start();
        for (Site site : cluster.subList(1, 3)) {
            Site.command("replica", "join", "--data", site.data().toString(), key);
            site.copyKeyFrom(sites.main);
            follow(site);
        }
        return cluster;
    }

    private static void follow(Site site) throws InterruptedException {
        site.launch();
        site.process().awaitLine(line -> line.matches("replica: \\w+ (follows|leads).*"));
    }

    private static Site leaderOf(List<Site> cluster) {
        return await("a leader")
                .pollInterval(Deployment.POLL)
                .until(() -> cluster.stream().filter(Site::isReady).findFirst(), Optional::isPresent)
                .orElseThrow();
    }
}
