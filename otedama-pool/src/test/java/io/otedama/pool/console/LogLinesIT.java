package io.otedama.pool.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.CoinUnit;
import io.otedama.contract.internal.SampleEvents;
import io.otedama.pool.run.EventLog;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** How hostile input from a miner appears in a log line, and what must never be logged. */
class LogLinesIT {
    /** Unescaped, this would start a forged line, colour the terminal and reverse the text direction. */
    private static final String HOSTILE =
            "evil\r\n12:00:00.000 INFO  Pool - pool is STOPPED\u001b[31m\u0007\u009b\u2028\u202ex";

    private final LoggerContext context = new LoggerContext();

    @BeforeEach
    void configure() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        LogSetup.apply(context);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    private String format(ILoggingEvent event) {
        OutputStreamAppender<ILoggingEvent> appender =
                (OutputStreamAppender<ILoggingEvent>) context.getLogger("ROOT").getAppender(LogFormat.APPENDER);
        return new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8);
    }

    private LoggingEvent event(String message, Throwable thrown) {
        LoggingEvent event = new LoggingEvent(
                "", context.getLogger("io.otedama.Pool"), Level.WARN, message, thrown, new Object[] {HOSTILE});
        event.addKeyValuePair(new KeyValuePair("worker", HOSTILE));
        return event;
    }

    @Test
    void workerNameCannotForgeLogLines() {
        String line = format(event("refused worker '{}'", null));
        assertThat(line).endsWith("\n");
        assertThat(line.lines()).hasSize(1);
        assertThat(line).contains("WARN  Pool - refused worker 'evil??12:00:00.000", "worker=\"evil??12:00");
        assertThat(line.strip().chars()).noneMatch(c -> Character.isISOControl(c) || c == 0x2028 || c == 0x202e);
    }

    @Test
    void lineWithoutKeyValuesHasNoTrailingSpace() {
        String line = format(new LoggingEvent("", context.getLogger("a.B"), Level.INFO, "hello", null, null));
        assertThat(line).matches("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+(Z|[+-]\\d\\d:\\d\\d) INFO  B - hello\\n");
    }

    @Test
    void exceptionMessageCannotForgeLogLines() {
        Exception inner = new IllegalStateException(HOSTILE);
        String text = format(event("failed", new IllegalArgumentException(HOSTILE, inner)));
        assertThat(text.lines().skip(2))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("\t") || line.startsWith("    "));
        assertThat(text.lines().filter(line -> line.matches("[0-9]{2,4}[:-].*")))
                .hasSize(1);
        assertThat(text)
                .contains(
                        "java.lang.IllegalArgumentException",
                        "\tat ",
                        "    Caused by: java.lang.IllegalStateException");
        assertThat(text).doesNotContain("\u001b", "\r", "\u2028");
    }

    @Test
    void jsonFormatWritesOneObjectPerLineWithKeyValuesAsFields() throws Exception {
        LogFormat.JSON.apply(context);
        String text = format(event("refused worker '{}'", new IllegalStateException(HOSTILE)));
        assertThat(text.lines()).hasSize(1);
        JsonNode json = new ObjectMapper().readTree(text);
        assertThat(json.path("worker").asText()).isEqualTo(HOSTILE);
        assertThat(json.path("level").asText()).isEqualTo("WARN");
        assertThat(json.path("logger_name").asText()).isEqualTo("io.otedama.Pool");
        assertThat(json.path("message").asText()).isEqualTo("refused worker '" + HOSTILE + "'");
        assertThat(json.path("stack_trace").asText()).contains("IllegalStateException");
        assertThat(text).doesNotContain("\u001b");
    }

    /** A worker name that, unescaped, would inject a field into the line. */
    private static final String FIELD_INJECTION = "bc1q.x\\\" block=\"00ff\" value=\"999999.0";

    @Test
    void eventFieldsRoundTripThroughBothFormats() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(EventLog.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);
        log.setLevel(Level.INFO);
        try {
            EventLog listener = new EventLog(() -> CoinUnit.BITCOIN);
            SampleEvents.with(FIELD_INJECTION).forEach(listener::onEvent);
        } finally {
            log.setLevel(null);
            log.detachAppender(logged);
        }
        assertThat(logged.list).hasSizeGreaterThan(5);
        for (ILoggingEvent event : logged.list) {
            assertThat(fieldsOf(format(event))).as(event.getFormattedMessage()).isEqualTo(expected(event));
        }
        LogFormat.JSON.apply(context);
        for (ILoggingEvent event : logged.list) {
            JsonNode json = new ObjectMapper().readTree(format(event));
            expected(event).forEach((key, value) -> {
                JsonNode found = json.path(key);
                String text = found.isArray() ? "[" + found.path(0).asText() + "]" : found.asText();
                assertThat(text).as(key + " of " + json).isEqualTo(value);
            });
        }
    }

    private static Map<String, String> expected(ILoggingEvent event) {
        Map<String, String> fields = new TreeMap<>();
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs().forEach(pair -> fields.put(pair.key, String.valueOf(pair.value)));
        }
        return fields;
    }

    /** Parses the fields of a text line as a log processor would. */
    private static Map<String, String> fieldsOf(String line) {
        Map<String, String> fields = new TreeMap<>();
        Matcher matcher = Pattern.compile(" (\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"").matcher(line);
        while (matcher.find()) {
            fields.put(matcher.group(1), matcher.group(2).replaceAll("\\\\(.)", "$1"));
        }
        return fields;
    }

    @Test
    void anUnknownFormatIsAConfigurationError() {
        CommandRun run = CommandRun.of("check", "--log-format", "xml");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("--log-format", "OTEDAMA_LOG_FORMAT");
        assertThat(CommandRun.of("check", "--log-format", "").err()).doesNotContain("--log-format");
    }

    @Test
    @Tag(Tags.SLOW)
    void rule32_runAndCheckNeverLogOrPrintPasswords(@TempDir Path directory) {
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        root.addAppender(logged);
        String unreachable = ClosedPort.address();
        try {
            for (String command : List.of("run", "check")) {
                CommandRun run = CommandRun.of(
                        command,
                        "--log-level",
                        "debug",
                        "--node",
                        "http://me:geheim-node@" + unreachable,
                        "--wallet",
                        "http://me:geheim-wallet@" + unreachable + "/wallet/pool",
                        "--payout",
                        "pplns",
                        "--data=" + directory,
                        "--address",
                        "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9",
                        "--listen",
                        "127.0.0.1:0",
                        "--start-timeout=1");
                assertThat(run.exitCode()).as(run.err()).isNotZero();
                assertThat(run.out() + run.err()).isNotBlank().doesNotContain("geheim");
            }
        } finally {
            root.detachAppender(logged);
        }
        assertThat(logged.list).isNotEmpty().allSatisfy(event -> {
            assertThat(event.getFormattedMessage()).doesNotContain("geheim");
            assertThat(String.valueOf(event.getKeyValuePairs())).doesNotContain("geheim");
            if (event.getThrowableProxy() != null) {
                assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                        .doesNotContain("geheim");
            }
        });
    }
}
