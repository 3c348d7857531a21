package io.otedama.testkit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.otedama.Pool;
import io.otedama.PoolState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Appends what each test class cost to the file that {@code .ci/costs} names in {@code TEST_COSTS}. A line has the
 * module's directory, the class, the elapsed and the CPU time in milliseconds, the cases and the pools started in this
 * JVM, separated by tabs. It relies on a JVM running one class at a time.
 */
public final class TestCosts implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
    private static final String FILE = System.getenv("TEST_COSTS");
    private static final long MILLIS_PER_CLOCK_TICK = 10;
    private static final PoolStarts POOL_STARTS = new PoolStarts();

    private long startNanos;
    private long startCpuMillis;
    private long cases;

    @Override
    public void beforeAll(ExtensionContext testClass) throws IOException {
        if (isRecorded(testClass)) {
            POOL_STARTS.install();
            startNanos = System.nanoTime();
            startCpuMillis = cpuMillis();
            cases = 0;
        }
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        cases++;
    }

    @Override
    public void afterAll(ExtensionContext testClass) throws IOException {
        if (isRecorded(testClass)) {
            String line = String.join(
                    "\t",
                    System.getProperty("user.dir"),
                    testClass.getRequiredTestClass().getName(),
                    String.valueOf((System.nanoTime() - startNanos) / 1_000_000),
                    String.valueOf(cpuMillis() - startCpuMillis),
                    String.valueOf(cases),
                    String.valueOf(POOL_STARTS.count.getAndSet(0)));
            Files.writeString(Path.of(FILE), line + "\n", StandardOpenOption.APPEND);
        }
    }

    /** A nested class counts as part of its enclosing class. */
    private static boolean isRecorded(ExtensionContext testClass) {
        return FILE != null && testClass.getEnclosingTestClasses().isEmpty();
    }

    /** Returns the CPU time of this JVM and of its child processes that have ended: fields 14 to 17 in proc(5). */
    private static long cpuMillis() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fromThirdField = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Arrays.stream(fromThirdField, 11, 15).mapToLong(Long::parseLong).sum() * MILLIS_PER_CLOCK_TICK;
    }

    /** Counts the state changes to {@code STARTING} that pools log, whatever the log level is. */
    private static final class PoolStarts extends TurboFilter {
        private final AtomicLong count = new AtomicLong();

        /** Spring resets the logging context, which removes the filter. */
        void install() {
            if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log
                    && !log.getTurboFilterList().contains(this)) {
                log.addTurboFilter(this);
            }
        }

        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String text, Object[] values, Throwable thrown) {
            if (level != Level.INFO || !logger.getName().equals(Pool.class.getName())) {
                return FilterReply.NEUTRAL;
            }
            if (values != null && Arrays.asList(values).contains(PoolState.STARTING)) {
                count.incrementAndGet();
            }
            // A call without a text asks whether the level is enabled. The level still decides about the line itself.
            return text == null ? FilterReply.ACCEPT : FilterReply.NEUTRAL;
        }
    }
}
