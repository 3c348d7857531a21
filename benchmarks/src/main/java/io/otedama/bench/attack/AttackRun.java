package io.otedama.bench.attack;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.security.TokenBucket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running attack: a fixed number of connection slots, each reconnecting when its connection ends, on a dedicated
 * event loop. It starts on construction; call {@link #stop} once.
 */
final class AttackRun implements AutoCloseable {
    /** The interval at which each attacker gets a turn. */
    static final int TURN_MILLIS = 5;

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final Attack attack;
    private final int index;
    private final InetSocketAddress target;
    private final MinerLoops group = new MinerLoops("attack", 1);
    private final EventLoop loop = group.next();
    final SplittableRandom random;

    final AttackCount count = new AttackCount();
    final AttackBudget budget;
    private final @Nullable AttackConnection[] slots;

    private final Set<SocketAddress> origins = new HashSet<>();
    private final ScheduledFuture<?> turnTask;
    private int firstSlot;

    private boolean stopped;

    /**
     * Starts the attack.
     *
     * @param index the attack's index in the session, which selects its source addresses
     */
    AttackRun(Attack attack, int index, Victim victim, AttackLimits limits, long seed) {
        this.attack = attack;
        this.index = index;
        this.target = Objects.requireNonNull(victim.portFor(attack));
        this.random = new SplittableRandom(seed);
        this.budget = new AttackBudget(limits, System.nanoTime());
        this.slots = new AttackConnection[limits.connections()];
        this.turnTask = loop.scheduleWithFixedDelay(this::turn, 0, TURN_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Stops the attack, closes its connections and returns its counters. */
    AttackCount stop() {
        loop.submit(this::closeConnections).awaitUninterruptibly();
        close();
        return count;
    }

    private void closeConnections() {
        stopped = true;
        turnTask.cancel(false);
        count.addresses = origins.size();
        for (AttackConnection wire : slots) {
            if (wire != null) {
                count.open += wire.isOpen() ? 1 : 0;
                wire.disconnect();
            }
        }
    }

    /** Gives each slot a turn. The starting slot rotates, so that all get a fair share of the budget. */
    private void turn() {
        firstSlot = (firstSlot + 1) % slots.length;
        for (int i = 0; i < slots.length; i++) {
            int slot = (firstSlot + i) % slots.length;
            AttackConnection wire = slots[slot];
            if (wire != null) {
                wire.onTurn();
            } else if (budget.tryAcquireConnect()) {
                connect(slot);
            }
        }
    }

    private SocketAddress origin(int slot, int number) {
        return switch (attack.origin) {
            case OWN_ADDRESS -> AttackAddresses.attacker(index, slot);
            case ONE_ADDRESS -> AttackAddresses.attacker(index, 0);
            case NEW_ADDRESS -> AttackAddresses.attacker(index, number);
            case HONEST_ADDRESS -> AttackAddresses.honest(slot);
        };
    }

    private void connect(int slot) {
        int number = (int) count.attempts++;
        SocketAddress from = origin(slot, number);
        origins.add(from);
        Bootstrap bootstrap = MinerLoops.dial(loop, channel -> {
                    AttackConnection wire = new AttackConnection(this, channel, slot, number);
                    channel.pipeline().addLast(wire);
                    wire.attacker = attack.attacker.apply(wire);
                    slots[slot] = wire;
                })
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_LINGER, 0) // Thousands of closed sockets must not linger on this host.
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS);
        bootstrap.connect(target, from).addListener(done -> {
            if (!done.isSuccess()) {
                count.failed += stopped ? 0 : 1;
                slots[slot] = null;
            }
        });
    }

    /** Counts an established connection that has closed. */
    void onClosed(int slot, boolean closedByAttacker, boolean serverResponded) {
        slots[slot] = null;
        if (stopped) {
            return;
        }
        if (closedByAttacker) {
            count.left++;
        } else if (serverResponded) {
            count.ended++;
        } else {
            count.refused++;
        }
    }

    @Override
    public void close() {
        group.close();
    }

    /** The remaining budget under an attack's {@link AttackLimits}. Confined to the event loop. */
    static final class AttackBudget {
        /** Limits a burst to one fiftieth of the per-second allowance. */
        private static final int BURSTS_PER_SECOND = 50;

        private final TokenBucket connects;
        private final TokenBucket messages;
        private final TokenBucket bytes;
        private final int maxMessageBytes;

        AttackBudget(AttackLimits limits, long nowNs) {
            connects = bucket(limits.connectsPerSecond(), 1, nowNs);
            messages = bucket(limits.messagesPerSecond(), 1, nowNs);
            bytes = bucket(limits.bytesPerSecond(), AttackConnection.MAX_MESSAGE_BYTES, nowNs);
            maxMessageBytes = Math.max(limits.bytesPerSecond() / BURSTS_PER_SECOND, AttackConnection.MAX_MESSAGE_BYTES);
        }

        private static TokenBucket bucket(int perSecond, int minBurst, long nowNs) {
            return new TokenBucket(Math.max(perSecond / BURSTS_PER_SECOND, minBurst), perSecond, nowNs);
        }

        boolean tryAcquireConnect() {
            return connects.tryTake(1, System.nanoTime());
        }

        /** Takes one message and its bytes from the budget, or nothing if either is exhausted. */
        boolean tryAcquireMessage(int messageBytes) {
            long now = System.nanoTime();
            if (messageBytes > maxMessageBytes || bytes.waitNs(messageBytes, now) > 0 || !messages.tryTake(1, now)) {
                return false;
            }
            return bytes.tryTake(messageBytes, now);
        }
    }
}
