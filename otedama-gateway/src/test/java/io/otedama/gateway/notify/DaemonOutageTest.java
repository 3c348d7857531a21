package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the operator is notified of while a daemon is down. */
class DaemonOutageTest {
    private static final ComponentHealth ON_LAST_JOB = issue("node", HealthCode.NODE_NO_TEMPLATES);
    private static final ComponentHealth NO_NODE = ON_LAST_JOB.saying(Status.DOWN, "");
    private static final ComponentHealth ON_SPARE = issue("node", HealthCode.NODE_UNAVAILABLE);
    private static final ComponentHealth WALLET = issue("payments", HealthCode.WALLET_UNREACHABLE);
    private static final ComponentHealth BLOCKS = issue("blocks", HealthCode.BLOCK_STATUS_UNKNOWN);
    private static final ComponentHealth FUNDS = outcome("funds", HealthCode.FUNDS_UNVERIFIED);

    private HealthNotifications notifications;
    private long nowMillis;

    @BeforeEach
    void start(@TempDir Path directory) {
        notifications = new HealthNotifications(new Outbox(directory.resolve("notify.json"), List.of(), 0), 0);
    }

    private static ComponentHealth issue(String component, HealthCode code) {
        return ComponentHealth.degraded(component, "").dueTo(code, "Remedy.");
    }

    private static ComponentHealth outcome(String check, HealthCode code) {
        return ComponentHealth.degraded("outcomes", "").with(issue(check, code));
    }

    private List<Object> minutes(int minutes, ComponentHealth... components) {
        return seconds(minutes * 60, components);
    }

    /** Returns the notified codes, and UP for each resolution. */
    private List<Object> seconds(int seconds, ComponentHealth... components) {
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components));
        List<Object> codes = new ArrayList<>();
        for (long end = nowMillis + seconds * 1_000L; nowMillis < end; nowMillis += 10_000) {
            notifications
                    .check(health, nowMillis)
                    .forEach(sent -> codes.add(sent.facts().getOrDefault("code", "UP")));
        }
        return codes;
    }

    @Test
    void minersWithoutWorkAreOneAlarm() {
        assertThat(minutes(1, ON_LAST_JOB, WALLET)).isEmpty();
        assertThat(minutes(1, NO_NODE, WALLET)).containsExactly("NODE_NO_TEMPLATES");
        assertThat(minutes(30, NO_NODE, WALLET, FUNDS, BLOCKS)).isEmpty();
        assertThat(minutes(2, WALLET, FUNDS, BLOCKS)).containsExactly("UP");
        assertThat(minutes(1)).isEmpty();
    }

    @Test
    void anEffectIsReportedIfItOutlastsTheOutage() {
        assertThat(minutes(10, NO_NODE, WALLET)).containsExactly("NODE_NO_TEMPLATES");
        assertThat(minutes(4, WALLET)).containsExactly("UP", "WALLET_UNREACHABLE");
    }

    @Test
    void anEffectWaitsAnHourAtMost() {
        assertThat(minutes(60, NO_NODE, WALLET, FUNDS)).containsExactly("NODE_NO_TEMPLATES");
        assertThat(minutes(1, NO_NODE, WALLET, FUNDS)).containsExactly("WALLET_UNREACHABLE", "FUNDS_UNVERIFIED");
    }

    @Test
    void anOutageDelaysNoOtherAlarm() {
        assertThat(minutes(
                        1,
                        NO_NODE,
                        issue("payments", HealthCode.PAYMENTS_UNBOOKED),
                        outcome("funds", HealthCode.FUNDS_SHORTFALL)
                                .with(issue("funds DOGE", HealthCode.FUNDS_UNVERIFIED))))
                .containsExactly("NODE_NO_TEMPLATES", "PAYMENTS_UNBOOKED", "FUNDS_SHORTFALL", "FUNDS_UNVERIFIED");
    }

    @Test
    void aSecondNodeCoversEachUpgradeButNotAFailure() {
        ComponentHealth old = issue("node", HealthCode.NODE_SOON_TOO_OLD);
        assertThat(minutes(60, old)).containsExactly("NODE_SOON_TOO_OLD");
        assertThat(minutes(9, ON_SPARE, WALLET, FUNDS)).isEmpty();
        assertThat(minutes(5, old)).isEmpty();
        assertThat(minutes(10, ON_SPARE)).isEmpty();
        assertThat(minutes(1, ON_SPARE)).containsExactly("NODE_UNAVAILABLE");
    }

    @Test
    void anUpstreamCoversARestartButItsOwnFailureIsReported() {
        ComponentHealth sources = issue("upstreams", HealthCode.UPSTREAM_DOWN).with(NO_NODE.named("own"));
        assertThat(minutes(10, NO_NODE, sources, WALLET)).isEmpty();
        assertThat(minutes(1, NO_NODE, sources, WALLET)).containsExactly("NODE_NO_TEMPLATES");
        assertThat(minutes(1, NO_NODE, sources.with(issue("spare", HealthCode.UPSTREAM_DISCONNECTED))))
                .containsExactly("UPSTREAM_DOWN");
    }

    @Test
    void aMergedCoinsDaemonExplainsNothingOfThePrimaryCoin() {
        assertThat(minutes(20, issue("merged", HealthCode.MERGED_NO_WORK), WALLET.named("payments DOGE"), FUNDS))
                .containsExactly("MERGED_NO_WORK", "FUNDS_UNVERIFIED");
    }

    @Test
    void aFollowersDaemonMayRestart() {
        ComponentHealth follower = issue("replica", HealthCode.CLUSTER_NODE_CANNOT_LEAD);
        assertThat(minutes(10, follower)).isEmpty();
        assertThat(minutes(1, follower)).containsExactly("CLUSTER_NODE_CANNOT_LEAD");
    }

    @Test
    void aClusterNodeMayRestartToResolveAnotherIssue() {
        ComponentHealth differs = issue("replica", HealthCode.CLUSTER_SETTINGS_DIFFER);
        ComponentHealth down = issue("replica", HealthCode.CLUSTER_NODE_DOWN);
        assertThat(minutes(5, differs)).containsExactly("CLUSTER_SETTINGS_DIFFER");
        assertThat(seconds(20, down)).isEmpty();
        assertThat(minutes(5, differs)).isEmpty();
        assertThat(minutes(1, down)).containsExactly("CLUSTER_NODE_DOWN");
    }

    @Test
    void aRegionalServersSpareNodeMayRestartButItsOtherIssuesDoNotWait() {
        ComponentHealth eu = issue("region eu", HealthCode.REGION_UNHEALTHY).with("outageCovered", true);
        ComponentHealth us = issue("region us", HealthCode.REGION_UNHEALTHY);
        assertThat(minutes(1, eu, us)).containsExactly("REGION_UNHEALTHY");
        assertThat(minutes(9, eu, us)).isEmpty();
        assertThat(minutes(1, eu, us)).containsExactly("REGION_UNHEALTHY");
    }

    @Test
    void alternatingCausesAddUp() {
        List<Object> codes = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            codes.addAll(minutes(1, WALLET));
            codes.addAll(minutes(1, issue("payments", HealthCode.WALLET_BEHIND)));
        }
        assertThat(codes).containsExactly("WALLET_UNREACHABLE", "WALLET_BEHIND");
    }

    @Test
    void aBriefRecoveryDoesNotHideAnOutage() {
        assertThat(minutes(8, WALLET)).isEmpty();
        assertThat(minutes(1)).isEmpty();
        assertThat(minutes(8, WALLET)).containsExactly("WALLET_UNREACHABLE");
    }

    @Test
    void separateRestartsDoNotAddUp() {
        assertThat(minutes(8, WALLET)).isEmpty();
        assertThat(minutes(4)).isEmpty();
        assertThat(minutes(8, WALLET)).isEmpty();
    }

    /** As when a daemon keeps crashing while it catches up. */
    @Test
    void causesThatAlternateSlowlyAddUpToo() {
        ComponentHealth behind = issue("payments", HealthCode.WALLET_BEHIND);
        assertThat(minutes(5, WALLET)).isEmpty();
        assertThat(minutes(5, behind)).isEmpty();
        assertThat(minutes(5, WALLET)).containsExactly("WALLET_UNREACHABLE");
    }
}
