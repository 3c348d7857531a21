package io.otedama.kafka;

import io.otedama.error.PoolException;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RegionTransport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.TopicDescription;
import org.jspecify.annotations.Nullable;

/** One side's connection. Its own thread connects, receives and reconnects, so that no caller waits for the network. */
final class KafkaEndpoint implements RegionTransport.Endpoint {
    private static final long PAUSE_AFTER_FAILURE_MS = 3_000;

    /** Reached only during a DNS lookup, which cannot be interrupted. */
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final ClientSettings settings;
    private final Topic outgoing;
    private final Topic incoming;
    private final Subscription subscription;
    private final ConnectionHealth health;
    private final Inbox inbox = new Inbox();
    private final Thread thread = Threads.of("otedama-kafka", this::run);
    private volatile @Nullable TopicWriter connectedWriter;
    private volatile boolean isClosed;

    private KafkaEndpoint(ClientSettings settings, Topic outgoing, Topic incoming, Subscription subscription) {
        this.settings = settings;
        this.outgoing = outgoing;
        this.incoming = incoming;
        this.subscription = subscription;
        this.health = new ConnectionHealth(settings);
    }

    static KafkaEndpoint open(ClientSettings settings, Topic outgoing, Topic incoming, Subscription subscription) {
        KafkaEndpoint endpoint = new KafkaEndpoint(settings, outgoing, incoming, subscription);
        endpoint.thread.start();
        return endpoint;
    }

    private void run() {
        while (!isClosed) {
            try {
                runConnection();
            } catch (RuntimeException | Error e) { // For example, a compression library that cannot be loaded.
                if (!isClosed) {
                    health.onFailure(e);
                    Threads.sleep(PAUSE_AFTER_FAILURE_MS);
                }
            }
        }
    }

    /** Returns when the endpoint is closed or a topic has changed. */
    private void runConnection() {
        TopicAdmin admin = new TopicAdmin(settings);
        TopicWriter writer = null;
        TopicReader reader = null;
        try {
            TopicDescription written = admin.ensure(outgoing);
            TopicDescription read = admin.ensure(incoming);
            writer = new TopicWriter(settings, outgoing);
            reader = new TopicReader(settings, subscription);
            reader.assign(read);
            writer.awaitMetadata();
            connectedWriter = writer; // Only now, so that the reader cannot miss the reply to a message.
            receive(reader, writer, List.of(new TopicWatch(admin, written), new TopicWatch(admin, read)));
        } finally {
            connectedWriter = null;
            // On other threads, because an interrupted client does not wait for its own thread to end.
            SafeClose.closeInParallel(writer, reader, admin);
        }
    }

    private void receive(TopicReader reader, TopicWriter writer, List<TopicWatch> topics) {
        long connectedNs = System.nanoTime();
        while (!isClosed && topics.stream().allMatch(TopicWatch::isUnchanged)) {
            writer.throwIfFailed();
            if (writer.requestMetadata()) {
                health.onConnectedFor(Duration.ofNanos(System.nanoTime() - connectedNs));
            }
            reader.readInto(inbox);
        }
    }

    @Override
    public CompletableFuture<?> send(String server, byte[] message) {
        TopicWriter writer = connectedWriter;
        return writer == null
                ? CompletableFuture.failedFuture(new PoolException("not connected to Kafka at " + settings.servers()))
                : writer.send(server, message);
    }

    @Override
    public byte @Nullable [] poll() {
        return inbox.poll();
    }

    @Override
    public ComponentHealth health() {
        return health.current().with("connected", connectedWriter != null);
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        Threads.joinAll(List.of(thread), CLOSE_TIMEOUT_MS);
    }
}
