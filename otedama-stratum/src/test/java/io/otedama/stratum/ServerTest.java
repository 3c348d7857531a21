package io.otedama.stratum;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.StratumLimitsBuilder;
import java.io.IOException;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/** Base of tests with a real server on loopback and a {@link FakeEngine}; fails when a buffer leaked. */
public abstract class ServerTest {
    private static final Logger DETECTOR = (Logger) LoggerFactory.getLogger(ResourceLeakDetector.class);
    private static final ListAppender<ILoggingEvent> LEAKS = new ListAppender<>();
    private static final long GC_TIMEOUT_MS = 60_000;

    protected final FakeEngine engine = new FakeEngine();
    protected final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    protected @Nullable StratumServer server;

    @BeforeEach
    void captureLog() {
        logged.start();
        ((Logger) LoggerFactory.getLogger("io.otedama.stratum.loop")).setLevel(Level.INFO);
        ((Logger) LoggerFactory.getLogger("ROOT")).addAppender(logged);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        if (server != null) {
            server.close();
        }
        ((Logger) LoggerFactory.getLogger("ROOT")).detachAppender(logged);
        ((Logger) LoggerFactory.getLogger("io.otedama.stratum.loop")).setLevel(null);
    }

    @BeforeAll
    static void watchForLeaks() {
        LEAKS.list.clear();
        LEAKS.start();
        DETECTOR.addAppender(LEAKS);
    }

    /** Runs once per class, because a full garbage collection takes longer than most tests. */
    @AfterAll
    static void findLeaks() throws InterruptedException {
        ReferenceQueue<Object> collected = new ReferenceQueue<>();
        // The references of one collection are enqueued, in any order, before those of the next.
        for (int i = 0; i < 2; i++) {
            WeakReference<Object> mark = new WeakReference<>(new Object(), collected);
            System.gc();
            Assertions.assertThat(collected.remove(GC_TIMEOUT_MS)).isSameAs(mark);
        }
        // An allocation makes the leak detector report its findings.
        PooledByteBufAllocator.DEFAULT.directBuffer().release();
        DETECTOR.detachAppender(LEAKS);
        Assertions.assertThat(LEAKS.list)
                .noneMatch(event -> event.getFormattedMessage().contains("LEAK"));
    }

    protected StratumServer start() {
        return start(limits -> limits, config -> config);
    }

    protected StratumServer start(UnaryOperator<StratumLimitsBuilder> limits) {
        return start(limits, config -> config);
    }

    protected StratumServer start(
            UnaryOperator<StratumLimitsBuilder> limits, UnaryOperator<StratumConfig.Builder> config) {
        StratumConfig.Builder builder = StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .eventLoops(2)
                .exemptNetworks(List.of())
                .limits(limits.apply(StratumLimits.builder()).build());
        StratumServer started = new StratumServer(config.apply(builder).build());
        started.attach(engine);
        started.start();
        server = started;
        return started;
    }

    /** Registers a resource to be closed after the test. */
    protected <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.add(resource);
        return resource;
    }

    protected MinerSocket connect() throws IOException {
        return connect(0);
    }

    protected MinerSocket connect(int receiveBufferBytes) throws IOException {
        MinerSocket socket =
                new MinerSocket(java.util.Objects.requireNonNull(server).localAddress(), receiveBufferBytes);
        resources.add(socket);
        return socket;
    }
}
