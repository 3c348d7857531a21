package io.otedama.p2p.dht;

import io.otedama.jmh.ShortRuns;
import io.otedama.p2p.link.Contact;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures finding one pool of a federation by its key, as the CPU time of all pools that take part. It includes the codec
 * and signature checks, but no network or TLS. The baseline is one request and its response, which is what asking a
 * central directory would take.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class FederationLookupBenchmark extends ShortRuns {
    /** The first lookups fill the routing tables and cost up to half as much again, so they are not measured. */
    private static final int FIRST_LOOKUPS_PER_POOL = 10;

    @Param({"10", "250"})
    public int federationPools;

    private final Random random = new Random(1);
    private final SampleFederation federation = new SampleFederation();

    @Setup
    public void setUp() {
        for (int i = 0; i < federationPools; i++) {
            federation.addPool();
        }
        for (int i = 0; i < FIRST_LOOKUPS_PER_POOL * federationPools; i++) {
            find();
        }
    }

    @Benchmark
    public Contact find() {
        int from = random.nextInt(federationPools);
        return federation.find(from, otherThan(from));
    }

    @Benchmark
    public void baselineOneRequest() {
        int from = random.nextInt(federationPools);
        federation.ask(from, otherThan(from));
    }

    private int otherThan(int pool) {
        return (pool + 1 + random.nextInt(federationPools - 1)) % federationPools;
    }
}
