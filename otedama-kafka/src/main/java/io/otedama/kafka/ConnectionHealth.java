package io.otedama.kafka;

import io.otedama.internal.Log;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Turns an endpoint's failures into health, and logs only changes. An outage degrades, since mining continues. Thread-safe. */
final class ConnectionHealth {
    private static final Log LOG = Log.of(KafkaTransport.class);

    /** Long enough for a send on the new connection to have failed again. */
    private static final Duration PROBATION = ClientSettings.DELIVERY_TIMEOUT.plusSeconds(5);

    private final ClientSettings settings;
    private final ComponentHealth connected;
    private @Nullable KafkaIssue issue; // guarded by this
    private volatile ComponentHealth current;

    ConnectionHealth(ClientSettings settings) {
        this.settings = settings;
        this.connected = ComponentHealth.up(KafkaIssue.COMPONENT, "connected to " + settings.servers());
        this.current = ComponentHealth.up(KafkaIssue.COMPONENT, "connecting to " + settings.servers());
    }

    ComponentHealth current() {
        return current;
    }

    synchronized void onFailure(Throwable failure) {
        KafkaIssue found = KafkaIssue.of(failure);
        ComponentHealth health = found.degraded(settings.describe(failure));
        if (found != issue) {
            LOG.warn("Reconnecting because {} ({}). {}", health.cause(), health.detail(), health.remedy());
        }
        issue = found;
        current = health;
    }

    synchronized void onConnectedFor(Duration uptime) {
        if (issue != null && (issue.endsOnConnect() || uptime.compareTo(PROBATION) > 0)) {
            LOG.info("The connection to Kafka at {} has recovered", settings.servers());
            issue = null;
        }
        if (issue == null) {
            current = connected;
        }
    }
}
