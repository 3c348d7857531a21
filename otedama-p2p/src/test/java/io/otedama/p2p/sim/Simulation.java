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
 * Virtual time and a network between pools. One thread; nothing happens but in {@link #run} and {@link #runUntil}.
 *
 * <p>A message arrives when a running pool has the key that it is sent to, at that address or, with port 0, anywhere; when both are on
 * the same side of a partition; and when it is not lost. The receiver sees the sender's key and host but port 0, as it sees an incoming
 * link, and can answer to that.
 */
public final class Simulation {
    /** Chooses another course than the one of each build. */
    private static final String SEED = "sim.seed";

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
    private int leastLatencyMs = 10;
    private int mostLatencyMs = 150;
    private double loss;
    private ToIntFunction<SimulatedPool> side = pool -> 0;
    private boolean measured;
    private long messages;
    private long bytes;

    private Simulation(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** Lives through a test; when it fails, the message has the seed that repeats it. */
    public static void of(Consumer<Simulation> test) {
        Simulation world = new Simulation(Long.getLong(SEED, 1));
        try {
            test.accept(world);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "after " + world.nowMs + " virtual ms, again with -D" + SEED + "=" + world.seed + ": "
                            + e.getMessage(),
                    e);
        }
    }

    /** A pool with a key and an address of its own, which does nothing before {@link SimulatedPool#start}. */
    public SimulatedPool pool() {
        return pool(freeHost());
    }

    public SimulatedPool pool(String host) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        SimulatedPool pool = new SimulatedPool(this, secret, host, new Random(random.nextLong()));
        pools.put(pool.key(), pool);
        inOrder.add(pool);
        return pool;
    }

    /** All that were made, in order. */
    public List<SimulatedPool> pools() {
        return inOrder;
    }

    /** Somewhere in the public internet; these addresses exist in this class only. */
    String freeHost() {
        return (11 + random.nextInt(80)) + "." + random.nextInt(256) + "." + random.nextInt(256) + "."
                + (1 + random.nextInt(254));
    }

    /** Of each message, evenly between the two. Default: 10 to 150. */
    public void latency(int leastMs, int mostMs) {
        leastLatencyMs = leastMs;
        mostLatencyMs = mostMs;
    }

    /** Share of messages that never arrive, 0 to 1. */
    public void loss(double share) {
        loss = share;
    }

    /** From now on only pools of the same number hear each other; {@code pool -> 0} heals it. */
    public void partition(ToIntFunction<SimulatedPool> sides) {
        side = sides;
    }

    /** Counts the bytes of messages too, which costs time. */
    public void measure() {
        measured = true;
    }

    /** Sent so far, lost ones included. */
    public long messages() {
        return messages;
    }

    /** Sent since {@link #measure}, lengths of frames included. */
    public long bytes() {
        return bytes;
    }

    public long nowMs() {
        return nowMs;
    }

    /** For what a test chooses; pools have their own. */
    public RandomGenerator random() {
        return random;
    }

    /** Something that the test does later. */
    public void after(long delayMs, Runnable task) {
        events.add(new Event(nowMs + Math.max(delayMs, 0), number++, task));
    }

    /** Lets time pass. */
    public void run(long ms) {
        runUntil(() -> false, ms);
    }

    /**
     * Lets time pass until something is so, looked at after each event.
     *
     * @return false when it has not come to it
     */
    public boolean runUntil(BooleanSupplier condition, long mostMs) {
        long end = nowMs + mostMs;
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
        after(leastLatencyMs + random.nextInt(mostLatencyMs - leastLatencyMs + 1), () -> {
            if (to.port() == 0 || to.equals(target.contact())) {
                target.hear(sender, message);
            }
        });
    }
}
