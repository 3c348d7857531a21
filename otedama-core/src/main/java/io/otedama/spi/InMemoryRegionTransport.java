package io.otedama.spi;

import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RegionTransport} within one JVM, for tests and demos. Like a broker, it stores the newest messages for a main
 * pool that starts later, and it can be stopped or emptied. Thread-safe.
 */
public final class InMemoryRegionTransport implements RegionTransport {
    private static final long MAX_TOPIC_BYTES = 32 << 20;
    private static final String NAME = "region transport";

    private final Topic toMain = new Topic();
    private final Topic toServers = new Topic();
    private final PoolClock clock;
    private volatile boolean isAvailable = true;

    /** Creates a transport that uses the system clock. */
    public InMemoryRegionTransport() {
        this(PoolClock.system());
    }

    /** Creates a transport for pools that use this clock. */
    public InMemoryRegionTransport(PoolClock clock) {
        this.clock = clock;
    }

    /** Starts or ends an outage, during which sending fails and nothing is delivered. */
    public void setAvailable(boolean available) {
        isAvailable = available;
    }

    /** Discards all stored messages, including those that have not been delivered. */
    public void clear() {
        toMain.clear();
        toServers.clear();
    }

    @Override
    public Endpoint openMain(long sinceMillis) {
        return new Connection(toServers, toMain, toMain.offsetAt(sinceMillis), sender -> true);
    }

    @Override
    public Endpoint openServer(String server) {
        return new Connection(toMain, toServers, toServers.offsetAt(Long.MAX_VALUE), server::equals);
    }

    @SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
    private record Message(long offset, long epochMillis, String server, byte[] bytes) {}

    private static final class Topic {
        private final TreeMap<Long, Message> messages = new TreeMap<>();
        private long nextOffset;
        private long storedBytes;

        synchronized void append(long epochMillis, String server, byte[] bytes) {
            messages.put(nextOffset, new Message(nextOffset, epochMillis, server, bytes));
            nextOffset++;
            storedBytes += bytes.length;
            while (storedBytes > MAX_TOPIC_BYTES) {
                storedBytes -= messages.pollFirstEntry().getValue().bytes.length;
            }
        }

        synchronized long offsetAt(long epochMillis) {
            return messages.values().stream()
                    .filter(message -> message.epochMillis >= epochMillis)
                    .mapToLong(Message::offset)
                    .findFirst()
                    .orElse(nextOffset);
        }

        synchronized @Nullable Message readFrom(long offset) {
            Map.Entry<Long, Message> next = messages.ceilingEntry(offset);
            return next == null ? null : next.getValue();
        }

        synchronized void clear() {
            messages.clear();
            storedBytes = 0;
        }
    }

    private final class Connection implements Endpoint {
        private final Topic outgoing;
        private final Topic incoming;
        private final Predicate<String> servers;
        private long offset;

        Connection(Topic outgoing, Topic incoming, long offset, Predicate<String> servers) {
            this.outgoing = outgoing;
            this.incoming = incoming;
            this.offset = offset;
            this.servers = servers;
        }

        @Override
        public CompletableFuture<?> send(String server, byte[] message) {
            if (!isAvailable) {
                return CompletableFuture.failedFuture(new PoolException("the transport is unavailable"));
            }
            outgoing.append(clock.epochMillis(), server, message);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public byte @Nullable [] poll() {
            Message message;
            while (isAvailable && (message = incoming.readFrom(offset)) != null) {
                offset = message.offset + 1;
                if (servers.test(message.server)) {
                    return message.bytes;
                }
            }
            return null;
        }

        @Override
        public ComponentHealth health() {
            return isAvailable
                    ? ComponentHealth.up(NAME, "in memory")
                    : ComponentHealth.degraded(NAME, "the in-memory transport is switched off")
                            .dueTo(HealthCode.BROKER_UNREACHABLE, "Make the transport available again.");
        }

        @Override
        public void close() {}
    }
}
