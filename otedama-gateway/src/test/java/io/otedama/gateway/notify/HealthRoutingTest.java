package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which recipient is notified of which health issue, and of its end. Each topic has one recipient. */
class HealthRoutingTest {
    private static final ComponentHealth SHORTFALL = issue("funds", HealthCode.FUNDS_SHORTFALL);
    private static final ComponentHealth OLD_TIP = issue("tip", HealthCode.TIP_OUTDATED);
    private static final ComponentHealth LOCKED = issue("payments", HealthCode.WALLET_LOCKED);

    @TempDir
    Path directory;

    private ServerSocket server;
    private List<NotifyTarget> targets;
    private Outbox outbox;
    private HealthNotifications notifications;
    private long nowMillis;

    @BeforeEach
    void createRecipients() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        String url = "http://127.0.0.1:" + server.getLocalPort();
        targets = NotifyTarget.TOPICS.stream()
                .map(topic ->
                        new NotifyTarget(NotifyTarget.Form.WEBHOOK, url, "", "", "", List.of(topic), Duration.ZERO))
                .toList();
        start();
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private void start() {
        outbox = new Outbox(directory.resolve("notify.json"), targets, 0);
        notifications = new HealthNotifications(outbox, nowMillis);
    }

    private void restart() {
        outbox.save();
        start();
    }

    private static ComponentHealth issue(String component, HealthCode code) {
        return ComponentHealth.degraded(component, "detail").dueTo(code, "Remedy.");
    }

    private static ComponentHealth outcomes(ComponentHealth... checks) {
        return ComponentHealth.degraded("outcomes", "failed checks").withParts(List.of(checks));
    }

    /** Lets this health outlast every grace period, and returns what the recipients get, by topic. */
    private Map<String, List<Notification>> during(ComponentHealth... components) {
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components));
        outbox.add(notifications.check(health, nowMillis));
        nowMillis += Duration.ofMinutes(20).toMillis();
        outbox.add(notifications.check(health, nowMillis));
        Map<String, List<Notification>> received = new HashMap<>();
        for (NotifyTarget target : targets) {
            Optional<Digest> next;
            while ((next = outbox.next(target, kind -> true)).isPresent()) {
                received.computeIfAbsent(target.only().get(0), topic -> new ArrayList<>())
                        .addAll(next.get().newest());
                outbox.delivered(target, next.get());
            }
        }
        return received;
    }

    private Map<String, List<Kind>> routingOf(String path, String code, String wording) {
        String[] names = path.split("/", -1);
        ComponentHealth issue =
                ComponentHealth.degraded(names[names.length - 1], wording).because(code, wording, wording);
        Map<String, List<Kind>> kinds = new HashMap<>();
        during(
                        names.length == 1
                                ? issue
                                : ComponentHealth.degraded(names[0], wording).with(issue))
                .forEach((topic, sent) ->
                        kinds.put(topic, sent.stream().map(Notification::kind).toList()));
        assertThat(during().keySet()).as("told of the end of %s", code).containsAll(kinds.keySet());
        return kinds;
    }

    @ParameterizedTest
    @CsvSource({"FUNDS_SHORTFALL", "FUNDS_OUTFLOW_UNBOOKED"})
    void aRecipientOfPaymentsIsToldThatCoinsAreMissing(HealthCode code) {
        assertThat(during(outcomes(issue("funds", code)))).containsOnlyKeys("payments", "components");
        assertThat(during()).containsOnlyKeys("payments", "components");
    }

    /** The rows are the released routing, which depends only on where an issue is reported. */
    @ParameterizedTest
    @CsvSource({
        "node, components, COMPONENT_DOWN",
        "accounts, components, COMPONENT_DOWN",
        "region eu, components, COMPONENT_DOWN",
        "shop/payment, components, COMPONENT_DOWN",
        "outcomes, components, COMPONENT_DOWN",
        "outcomes/credit, components, COMPONENT_DOWN",
        "outcomes/funds DOGE, components, COMPONENT_DOWN",
        "outcomes/payment, payments, PAYMENTS_HELD",
        "outcomes/payability DOGE, payments, PAYMENTS_HELD",
        "payments, payments, PAYMENTS_HELD",
        "payments DOGE/wallet, payments, PAYMENTS_HELD",
        "payments-export, payments, PAYMENTS_HELD"
    })
    void everyCodeKeepsItsReleasedTopicAndKindInAnyWording(String path, String topic, Kind kind) {
        for (HealthCode code : HealthCode.values()) {
            assertThat(routingOf(path, code.name(), code.cause()))
                    .as("%s", code)
                    .containsEntry(topic, List.of(kind))
                    .isEqualTo(routingOf(path, code.name(), "payments, reworded"))
                    .isEqualTo(routingOf(path, code.name(), "other words"));
        }
        for (String codeOfPlugin : List.of("", "FUNDS_OF_A_PLUGIN")) {
            assertThat(routingOf(path, codeOfPlugin, "its own words")).isEqualTo(Map.of(topic, List.of(kind)));
        }
    }

    @Test
    void theSameIssueOfASecondCoinIsReportedAndEndsByItself() {
        during(LOCKED);
        assertThat(during(LOCKED, LOCKED.named("payments DOGE")).get("payments"))
                .singleElement()
                .satisfies(sent -> assertThat(sent.facts()).containsEntry("component", "payments DOGE"));
        assertThat(during(LOCKED.named("payments DOGE")).get("payments"))
                .extracting(Notification::facts)
                .containsExactly(Map.of("component", "payments", "status", "UP"));
    }

    @Test
    void checksThatFailTogetherAreSeparateEvents() {
        assertThat(during(outcomes(OLD_TIP, SHORTFALL, SHORTFALL.named("funds DOGE")))
                        .get("components"))
                .extracting(Notification::id)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void aCheckEndsAndFailsAgainWhileAnotherKeepsFailing() {
        during(outcomes(OLD_TIP, SHORTFALL));
        assertThat(during(outcomes(OLD_TIP, ComponentHealth.up("funds", "covered")))
                        .get("payments"))
                .extracting(Notification::text)
                .containsExactly("outcomes/funds: covered");
        assertThat(during(outcomes(OLD_TIP, SHORTFALL))).containsKey("payments");
        assertThat(during().get("payments"))
                .extracting(Notification::facts)
                .containsExactly(Map.of("component", "outcomes", "status", "UP"));
    }

    @Test
    void aCheckThatCannotRunHasNotPassed() {
        during(outcomes(SHORTFALL));
        assertThat(during(outcomes(SHORTFALL).dueTo(HealthCode.OUTCOME_CHECKS_FAILING, "Restart."))
                        .get("components"))
                .extracting(Notification::kind)
                .containsExactly(Kind.COMPONENT_DOWN);
    }

    @Test
    void issuesAreToldApartByCodeAndNotByWording() {
        ComponentHealth node = ComponentHealth.down("node", "").because("NODE_NO_TEMPLATES", "same", "");
        ComponentHealth work = ComponentHealth.down("work", "").because("NODE_NO_TEMPLATES", "other", "");
        ComponentHealth disk = ComponentHealth.down("disk", "").because("DISK_NEARLY_FULL", "same", "");
        assertThat(during(node, work, disk).get("components"))
                .extracting(sent -> sent.facts().get("code"))
                .containsExactly("NODE_NO_TEMPLATES", "DISK_NEARLY_FULL");
        restart();
        assertThat(during(node.becauseOf(work), disk)).isEmpty();
    }

    @Test
    void anIssueIsReportedAgainOnceWhenItTakesItsComponentDown() {
        ComponentHealth degraded = issue("reserve", HealthCode.RESERVE_EXHAUSTED);
        ComponentHealth down = degraded.saying(Status.DOWN, "all shares are rejected");
        during(degraded);
        assertThat(during(down)).containsKey("components");
        assertThat(during(degraded)).isEmpty();
        assertThat(during(down)).isEmpty();
    }

    @Test
    void theEndOfAnOldIssueIsReportedAfterTheRestartThatFixedIt() {
        during(outcomes(SHORTFALL));
        nowMillis += Duration.ofDays(1).toMillis();
        restart();
        assertThat(during()).containsOnlyKeys("payments", "components");
    }

    @Test
    void theEndNamesTheIssueIfItsComponentHasGone() {
        during(issue("authenticator", HealthCode.AUTHENTICATOR_HUNG));
        assertThat(during().get("components"))
                .extracting(Notification::text)
                .containsExactly("authenticator: the issue has ended (" + HealthCode.AUTHENTICATOR_HUNG.cause() + ")");
    }

    @Test
    void aReleasedFileKeepsItsWaitingNotificationsAndReportedIssues() throws IOException {
        String key = NotifyTarget.Form.WEBHOOK + "-"
                + Integer.toHexString((targets.get(0).to() + "blocks").hashCode());
        Files.writeString(directory.resolve("notify.json"), """
                {"sequence":0,"sentPayments":[],
                 "waiting":{"%s":[{"kind":"BLOCK_FOUND","count":1,"accounts":{},
                   "newest":[{"kind":"BLOCK_FOUND","epochMillis":0,"text":"found","facts":{}}]}]},
                 "toldTroubles":[{"component":"payments","cause":"%s","atMillis":0},
                   {"component":"outcomes","cause":"%s","atMillis":0}]}
                """.formatted(key, LOCKED.cause(), OLD_TIP.cause()));
        start();
        assertThat(during(LOCKED, outcomes(OLD_TIP))).containsOnlyKeys("blocks");
        assertThat(during(outcomes(OLD_TIP))).containsOnlyKeys("payments", "components");
    }

    @Test
    void anIssueOfManyCoinsNamesEachAndSoDoesItsEnd() {
        ComponentHealth[] coins = IntStream.range(0, 8)
                .mapToObj(coin -> LOCKED.named("payments C" + coin))
                .toArray(ComponentHealth[]::new);
        assertThat(during(coins).get("payments")).hasSameSizeAs(coins);
        assertThat(during().get("payments")).hasSameSizeAs(coins);
    }

    @Test
    void aCheckThatFailsAndPassesSoonAfterAStartIsResolvedAtOnce() {
        PoolHealth failing =
                new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(outcomes(SHORTFALL)));
        PoolHealth passing = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of());
        assertThat(notifications.check(failing, 120_000)).isEmpty();
        assertThat(notifications.check(failing, 180_000)).hasSize(1);

        assertThat(notifications.check(passing, 240_000))
                .extracting(Notification::kind)
                .containsExactly(Kind.COMPONENT_UP);
    }
}
