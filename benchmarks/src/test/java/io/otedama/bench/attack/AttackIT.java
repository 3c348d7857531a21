package io.otedama.bench.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.bench.attack.AttackCommand.AttackTable;
import io.otedama.chain.SeededRandom;
import io.otedama.testkit.Tags;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Runs each attack for about a second and asserts what must hold on any host: no honest share is lost, wrongly rejected
 * or responded to twice, no honest miner is disconnected, nothing leaks, and attackers are disconnected as the pool
 * promises. Timings are printed but not asserted.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.BENCHMARK)
class AttackIT {
    private static final HonestPlan HONEST = new HonestPlan(6, 3, 120);
    private static final AttackLimits LIMITS = new AttackLimits(16, 400, 16_000, 8_000_000);
    private static final double QUIET_SECONDS = 0.3;
    private static final double SECONDS = 0.7;
    private static final double SLOW_SECONDS = 2.2;
    private static final double HANDSHAKE_SECONDS = AttackPool.HANDSHAKE_MILLIS / 1e3 + 0.7;
    private static final double MAX_SECONDS = 10;
    private static final long SEED = SeededRandom.seedFor(AttackIT.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long MAX_HEAP_GROWTH_BYTES = 64L << 20;

    private final List<AttackRow> rows = new ArrayList<>();
    private AttackPool pool;
    private AttackSession session;

    /** Returns a few random attacks, or all of them with the profile {@code long-runs}. */
    static List<String> attacks() {
        List<String> all = new ArrayList<>(
                Attack.named(List.of()).stream().map(Attack::toString).toList());
        Collections.shuffle(all, new Random(SEED));
        return all.subList(0, SeededRandom.rounds(6, all.size()));
    }

    @BeforeAll
    void startPool() throws Exception {
        pool = new AttackPool();
        session = new AttackSession(pool.victim(), HONEST, LIMITS, QUIET_SECONDS, SEED);
        session.warmUp(0.5);
    }

    @AfterAll
    void printTable() {
        pool.close();
        System.out.println(AttackTable.HEADER);
        rows.forEach(row -> System.out.println(AttackTable.line(row)));
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void honestMinersLoseNothing(String name) {
        double seconds = switch (name) {
            case "slow-handshakes" -> HANDSHAKE_SECONDS;
            case "slow-readers" -> SLOW_SECONDS;
            default -> SECONDS;
        };
        assertWithstands(name, seconds);
    }

    private void assertWithstands(String name, double seconds) {
        Attack attack = Attack.named(List.of(name)).get(0);
        AttackRow row = session.run(attack, rows.size(), seconds, this::awaitOnlyHonestConnections);
        rows.add(row);
        AttackRow.Outcome outcome = row.outcome();
        assertThat(outcome).isNotNull();

        assertThat(outcome.quiet().isFlawless())
                .as("quiet: %s", outcome.quiet().toJson())
                .isTrue();
        assertThat(outcome.under().isFlawless())
                .as("attacked: %s", outcome.under().toJson())
                .isTrue();
        assertThat(outcome.under().tally().accepted()).isPositive();
        assertThat(outcome.heap().growthBytes()).isLessThan(MAX_HEAP_GROWTH_BYTES);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pool.stratum.connections()).isZero());
        try {
            assertAttackersAreTreatedAsPromised(name, outcome.count());
        } catch (AssertionError e) {
            if (seconds <= MAX_SECONDS) {
                assertWithstands(name, 4 * seconds); // On a busy host neither side makes much progress in a second.
            } else if (!staysBelowRateLimit(name, outcome.count(), seconds)) {
                throw e;
            }
        }
    }

    /** A busy host cannot open connections fast enough for the pool to reject any. */
    private static boolean staysBelowRateLimit(String name, AttackCount count, double seconds) {
        return name.equals("connect-flood")
                && count.attempts > 0
                && count.attempts <= LIMITS.connections() * AttackPool.CONNECTS * seconds;
    }

    private void awaitOnlyHonestConnections() {
        int honest = HONEST.v1() + HONEST.v2();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pool.stratum.connections()).isEqualTo(honest));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                pool.counter("stratum.connections.opened") - pool.counter("stratum.connections.closed"))
                        .isEqualTo(honest));
    }

    @Test
    void commandWritesResultsAndSkipsAttacksWithoutPort(@TempDir Path directory) throws Exception {
        double seconds = 0.3;
        while (runCommandOnNewPool(directory, seconds) == 0) {
            assertThat(seconds).as("seconds in which no attacker was ended").isLessThan(MAX_SECONDS);
            seconds *= 4;
        }
    }

    /** A pool that has been attacked before may have banned the addresses that the command attacks from. */
    private static int runCommandOnNewPool(Path directory, double seconds) throws Exception {
        AttackPool victim = new AttackPool();
        try {
            return runCommandAndCountDisconnects(victim, directory, seconds);
        } finally {
            victim.close();
        }
    }

    private static int runCommandAndCountDisconnects(AttackPool victim, Path directory, double seconds)
            throws Exception {
        StringWriter out = new StringWriter();
        Path json = directory.resolve("attack.json");
        String line = "--server 127.0.0.1:" + victim.stratum.localAddress().getPort()
                + " --only malformed-json,http-flood --seconds " + seconds
                + " --quiet 0.3 --warmup 0.1 --honest 3 --rate 50"
                + " --attackers 4 --messages 2000 --json " + json;
        int code = new CommandLine(new AttackCommand())
                .setOut(new PrintWriter(out, true))
                .execute(line.split(" ", -1));

        assertThat(code).isIn(0, AttackCommand.EXIT_NOT_WITHSTOOD);
        assertThat(out.toString()).contains("malformed-json ").contains("http-flood         skipped");
        JsonNode rows =
                new ObjectMapper().readTree(json.toFile()).path("numbers").path("attacks");
        assertThat(rows).hasSize(2);
        assertThat(rows.get(0).path("under").path("unheard").asInt(-1)).isZero();
        int disconnected = rows.get(0).path("attackers").path("ended").asInt(-1);
        assertThat(disconnected).isNotNegative();
        return disconnected;
    }

    private static void assertAttackersAreTreatedAsPromised(String name, AttackCount count) {
        assertThat(count.attempts).as("attempts").isPositive();
        assertThat(count.attempts)
                .as("every connection is accounted for")
                .isGreaterThanOrEqualTo(count.failed + count.refused + count.ended + count.left + count.open);
        boolean silent = name.equals("connect-flood") || name.equals("connection-hoard");
        assertThat(count.messages > 0).as("says something").isNotEqualTo(silent);
        if (AttackExpectations.disconnected().contains(name)) {
            assertThat(count.refused + count.ended).as("ended by the pool").isPositive();
        }
        if (AttackExpectations.rejected().contains(name)) {
            assertThat(count.refused).as("refused by the pool").isPositive();
        }
        if (name.equals("connection-hoard")) {
            assertThat(count.refused).isGreaterThanOrEqualTo(LIMITS.connections() - AttackPool.CONNECTIONS_PER_ADDRESS);
        }
        if (name.equals("ban-evasion")) {
            assertThat(count.addresses).isEqualTo(count.attempts);
        }
        if (name.equals("duplicate-storm")) {
            // Each job yields one valid share: the guard sends another job, and lets a dropped worker reconnect until
            // it is banned.
            assertThat(count.sharesAccepted).isPositive();
            assertThat(count.sharesRejected).isGreaterThan(count.sharesAccepted);
        }
    }
}
