package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Accounts;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Target;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PutAccountsAction;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures the response time of the account list over HTTP, in every order, for a pool in which each of 100,000 accounts
 * has a payout address and a balance, with 20,000 workers and with one for each account. Nothing is cached from the previous request. It also measures how long
 * reading the balances occupies the share pipeline. Not part of the build: run it with {@code
 * -Dtest=AccountListMeasurement}.
 */
@Timeout(900)
@Tag(Tags.MANUAL)
class AccountListMeasurement {
    static final int ACCOUNTS = 100_000;
    private static final int FEWER_WORKERS = 20_000;
    private static final int WARMUP_ROUNDS = 1;
    private static final int ROUNDS = 5;
    private static final String GATEWAY = "otedama-gateway.*";
    private static final String PIPELINE = "otedama-(pipeline|ledger).*";
    private static final List<String> QUERIES = List.of(
            "sort=name&order=asc",
            "sort=name&order=desc",
            "sort=balance&order=desc",
            "sort=balance&order=asc",
            "sort=hashrate&order=desc",
            "sort=hashrate&order=asc",
            "sort=offline&order=desc",
            "sort=offline&order=asc",
            "sort=balance&filter=offline&search=customer1");

    private final VirtualClock gatewayClock = new VirtualClock(Instant.now().getEpochSecond());

    @Test
    void responseTimeInEveryOrder() throws InterruptedException {
        Random random = new Random(1);
        Map<String, Long> balances = new HashMap<>();
        IntStream.range(0, ACCOUNTS).forEach(number -> balances.put(name(number), 1L + random.nextInt(1_000_000)));
        try (CustomersRig rig =
                new CustomersRig(AccountListMeasurement::register, balances, gateway -> gateway.clock(gatewayClock))) {
            connectWorkers(rig.pool, 0, FEWER_WORKERS);
            measure(rig, FEWER_WORKERS);
            connectWorkers(rig.pool, FEWER_WORKERS, ACCOUNTS);
            measure(rig, ACCOUNTS);
            System.out.printf(
                    "CPU time of the ledger and the share pipeline per read of all balances: %.1f ms%n",
                    pipelineMillis(rig));
            assertThat(rig.get("?filter=offline").get("matched").asInt()).isEqualTo(ACCOUNTS / 20);
        }
    }

    /** Prints the figures of each query. */
    private void measure(CustomersRig rig, int workers) {
        Map<String, List<Double>> times = new LinkedHashMap<>();
        Map<String, List<Double>> cpuTimes = new HashMap<>();
        for (int round = -WARMUP_ROUNDS; round < ROUNDS; round++) {
            for (String query : QUERIES) {
                long cpuBefore = cpuNanos(GATEWAY);
                double millis = responseMillis(rig, query);
                double cpuMillis = (cpuNanos(GATEWAY) - cpuBefore) / 1e6;
                if (round >= 0) {
                    times.computeIfAbsent(query, key -> new ArrayList<>()).add(millis);
                    cpuTimes.computeIfAbsent(query, key -> new ArrayList<>()).add(cpuMillis);
                }
            }
        }
        System.out.printf(
                "%-50s %8s %8s %12s%n",
                "response time with " + workers + " workers, ms", "median", "most", "gateway CPU");
        times.forEach((query, millis) -> System.out.printf(
                "%-50s %8.0f %8.0f %12.0f%n",
                query, median(millis), Collections.max(millis), median(cpuTimes.get(query))));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    static String name(int number) {
        return "customer" + number;
    }

    static void register(Accounts accounts) {
        for (int first = 0; first < ACCOUNTS; first += PutAccountsAction.MAX_ACCOUNTS) {
            accounts.putAll(IntStream.range(first, first + PutAccountsAction.MAX_ACCOUNTS)
                            .mapToObj(number -> Account.named(name(number)).withPayout("BTC", Payout.to(RigPool.BOB)))
                            .toList())
                    .join();
        }
    }

    /** Every tenth worker submits a share, and every second one of those then disconnects. */
    private static void connectWorkers(RigPool pool, int first, int end) throws InterruptedException {
        for (int number = first; number < end; number++) {
            FakeMiner miner = pool.connect(name(number) + ".rig");
            if (number % 10 == 0) {
                MiningJob job = pool.frontEnd.ingress().currentJob();
                miner.session.assign(job);
                assertThat(miner.submit(miner.solve(job, 1, Target.MAX, job.networkTarget())))
                        .isEqualTo(ShareVerdict.ACCEPTED);
            }
            if (number % 20 == 0) {
                miner.session.close();
            }
        }
    }

    private double responseMillis(CustomersRig rig, String query) {
        gatewayClock.advance(Duration.ofSeconds(2)); // The gateway's caches expire.
        long start = System.nanoTime();
        assertThat(rig.get("?" + query).get("items")).hasSize(50);
        return (System.nanoTime() - start) / 1e6;
    }

    private static double pipelineMillis(CustomersRig rig) {
        OperatorLedger ledger = rig.pool.pool.coins().get(0).treasury().operatorLedger();
        int reads = 20;
        long before = cpuNanos(PIPELINE);
        for (int i = 0; i < reads; i++) {
            ledger.forEachUnpaidBalance((account, balance) -> {});
        }
        return (cpuNanos(PIPELINE) - before) / 1e6 / reads;
    }

    static long cpuNanos(String threadNames) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches(threadNames))
                .mapToLong(thread -> threads.getThreadCpuTime(thread.getId()))
                .sum();
    }
}
