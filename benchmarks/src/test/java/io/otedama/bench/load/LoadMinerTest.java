package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.miner.MinerConnection;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.stratum.client.MinerJob;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoadMinerTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final List<String> calls = new ArrayList<>();

    private static MinerJob job(Target target) {
        return (MinerJob) Proxy.newProxyInstance(
                MinerJob.class.getClassLoader(),
                new Class<?>[] {MinerJob.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "target" -> target;
                    case "previousBlock", "merkleRoot" -> Hash256.ZERO;
                    case "coinbaseFrame" -> new byte[0];
                    default -> 0;
                });
    }

    private MinerConnection connection(MinerJob job) {
        return (MinerConnection) Proxy.newProxyInstance(
                MinerConnection.class.getClassLoader(),
                new Class<?>[] {MinerConnection.class},
                (proxy, method, args) -> {
                    calls.add(method.getName());
                    return switch (method.getName()) {
                        case "job" -> job;
                        case "hasJob" -> true;
                        case "submit", "nextId" -> 1L;
                        default -> null;
                    };
                });
    }

    /** One share, sent by a loop that looked at the clock a minute ago; returns how long its answer took. */
    private long answerNs(Target target) {
        LoadLoop loop = new LoadLoop(
                LoadLoopTest.PLAN,
                LoadLoopTest.eventLoopThatKeeps(new ArrayList<>()),
                1,
                settled -> {},
                (miner, why) -> {});
        ShareSource source = new ShareSource((header, at, out, outAt) -> {}, false, 1); // every hash is 0
        LoadMiner miner = new LoadMiner(0, loop, source, 1);
        miner.use(connection(job(target)));
        miner.onReady();
        long before = System.nanoTime() - MINUTE_NS;
        miner.submit(ShareKind.GOOD, before, before);
        miner.onReply(1, 0, "");
        return loop.tally().latency.getMaxValue();
    }

    @Test
    void aShareThatHadToBeSearchedForCountsFromWhenItWasFoundAndLeavesAtOnce() {
        assertThat(answerNs(Target.ofCompact(0x207fffff))).isLessThan(MINUTE_NS / 2);
        assertThat(calls).contains("flush");
    }

    @Test
    void aShareThatNeedsNoSearchWaitsForTheOthersOfItsTurn() {
        assertThat(answerNs(Target.MAX)).isGreaterThan(MINUTE_NS / 2);
        assertThat(calls).contains("submit").doesNotContain("flush");
    }
}
