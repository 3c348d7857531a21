package io.otedama.p2p.sim;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.MessageCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/**
 * Virtual time and a simulated network between pools. Single-threaded: events run only inside {@link #run} and
 * {@link #runUntil}.
 *
 * <p>A message is delivered if a running pool has the destination key and address (port 0 matches any address), both
 * pools are on the same side of any partition, and the message is not lost. The receiver sees the sender's key and host
 * with port 0, as for an incoming link, and can respond to that contact.
 */
public final class Simulation {
    /** The system property that overrides the default seed. */
    private static final String SEED_PROPERTY = "sim.seed";

    private record Event(long atMs, long number, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atMs == other.atMs ? Long.compare(number, other.number) : Long.compare(atMs, other.atMs);
        }
    }

    private final long seed;
    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<PeerKey, SimulatedPool> pools = new HashMap<>();
    private final List<SimulatedPool> inOrder = new ArrayList<>();
    private long nowMs;
    private long number;
    private int minLatencyMs = 10;
    private int maxLatencyMs = 150;
    private double loss;
    private ToIntFunction<SimulatedPool> side = pool -> 0;
    private boolean measured;
    private long messages;
    private long bytes;

    private Simulation(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** Runs a test in a new simulation. If it fails, the message includes the seed that reproduces it. */
    public static void of(Consumer<Simulation> test) {
        Simulation simulation = new Simulation(Long.getLong(SEED_PROPERTY, 1));
        try {
            test.accept(simulation);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "after " + simulation.nowMs + " virtual ms, again with -D" + SEED_PROPERTY + "=" + simulation.seed
                            + ": " + e.getMessage(),
                    e);
        }
    }

    /** Creates a pool with its own key and address. It is inactive until {@link SimulatedPool#start}. */
    public SimulatedPool pool() {
        return pool(randomHost());
    }

    public SimulatedPool pool(String host) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        SimulatedPool pool = new SimulatedPool(this, secret, host, new Random(random.nextLong()));
        pools.put(pool.key(), pool);
        inOrder.add(pool);
        return pool;
    }

    /** Returns all pools in order of creation. */
    public List<SimulatedPool> pools() {
        return inOrder;
    }

    /** Returns a random public IPv4 address, which is used only inside the simulation. */
    String randomHost() {
        return (11 + random.nextInt(80)) + "." + random.nextInt(256) + "." + random.nextInt(256) + "."
                + (1 + random.nextInt(254));
    }

    /** Sets the range of the uniformly distributed message latency. The default is 10 to 150 ms. */
    public void latency(int minMs, int maxMs) {
        minLatencyMs = minMs;
        maxLatencyMs = maxMs;
    }

    /** Sets the fraction of messages that are lost, from 0 to 1. */
    public void loss(double fraction) {
        loss = fraction;
    }

    /**
     * Partitions the network, so that only pools mapped to the same number can communicate. {@code pool -> 0} heals the
     * partition.
     */
    public void partition(ToIntFunction<SimulatedPool> sides) {
        side = sides;
    }

    /** Enables counting of message bytes, which slows the simulation down. */
    public void measure() {
        measured = true;
    }

    /** Returns the number of messages sent so far, including lost ones. */
    public long messages() {
        return messages;
    }

    /** Returns the bytes sent since {@link #measure}, including the frames' length prefixes. */
    public long bytes() {
        return bytes;
    }

    public long nowMs() {
        return nowMs;
    }

    /** Returns the random generator for the test's own choices; each pool has a separate one. */
    public RandomGenerator random() {
        return random;
    }

    /** Schedules a task in virtual time. */
    public void after(long delayMs, Runnable task) {
        events.add(new Event(nowMs + Math.max(delayMs, 0), number++, task));
    }

    /** Advances virtual time, running the events that fall due. */
    public void run(long ms) {
        runUntil(() -> false, ms);
    }

    /**
     * Advances virtual time until the condition holds; it is checked after each event.
     *
     * @return false if the time ran out first
     */
    public boolean runUntil(BooleanSupplier condition, long maxMs) {
        long end = nowMs + maxMs;
        while (!condition.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.atMs() > end) {
                nowMs = end;
                return false;
            }
            events.remove();
            nowMs = next.atMs();
            next.task().run();
        }
        return true;
    }

    void deliver(SimulatedPool from, Contact to, LinkMessage message) {
        messages++;
        if (measured) {
            ByteBuf frame = Unpooled.buffer();
            MessageCodec.write(message, frame);
            bytes += 4 + frame.readableBytes();
        }
        if (random.nextDouble() < loss) {
            return;
        }
        SimulatedPool target = pools.get(to.key());
        if (target == null || side.applyAsInt(from) != side.applyAsInt(target)) {
            return;
        }
        Contact sender = new Contact(from.key(), from.contact().host(), 0);
        after(minLatencyMs + random.nextInt(maxLatencyMs - minLatencyMs + 1), () -> {
            if (to.port() == 0 || to.equals(target.contact())) {
                target.receive(sender, message);
            }
        });
    }
}
