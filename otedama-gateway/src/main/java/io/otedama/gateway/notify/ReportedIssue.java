package io.otedama.gateway.notify;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.otedama.Trouble;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth.Status;
import java.util.Objects;
import java.util.Set;

/**
 * A health issue that recipients were already notified of. The outbox stores it, so its field names must not change. An
 * entry of an older version has only the first three.
 *
 * @param check see {@link CurrentIssue}
 * @param down whether the component was down, and not just degraded
 * @param topics those that received the issue, and so receive its end
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ReportedIssue(
        String component, String cause, long atMillis, String code, String check, boolean down, Set<String> topics) {
    ReportedIssue {
        code = Objects.requireNonNullElse(code, "");
        check = Objects.requireNonNullElse(check, "");
        // An older entry does not name its outcome check, which may have been one of payouts.
        Kind assumed =
                component.equals(CurrentIssue.OUTCOMES) ? Kind.PAYMENTS_HELD : CurrentIssue.kindOf(component, check);
        topics = Objects.requireNonNullElse(topics, Set.of(assumed.topic()));
    }

    static ReportedIssue of(CurrentIssue issue, long nowMillis) {
        Trouble trouble = issue.trouble();
        return new ReportedIssue(
                trouble.component(),
                trouble.cause(),
                nowMillis,
                trouble.code(),
                issue.check(),
                trouble.status() == Status.DOWN,
                issue.topics());
    }

    /** Returns whether this is the same issue, although another component may report it now. */
    boolean continuesAs(CurrentIssue issue) {
        Trouble trouble = issue.trouble();
        if (!CurrentIssue.scopeOf(component).equals(CurrentIssue.scopeOf(issue.component()))) {
            return false;
        }
        return code.isEmpty()
                ? cause.equals(trouble.cause())
                : check.equals(issue.check())
                        && HealthCode.identity(code, cause)
                                .equals(HealthCode.identity(trouble.code(), trouble.cause()));
    }

    /** Returns whether a notification of this issue would repeat this one. A plug-in reports a worsening by another cause. */
    boolean covers(CurrentIssue issue) {
        boolean hasWorsened = !down
                && issue.trouble().status() == Status.DOWN
                && HealthCode.find(code).isPresent();
        return component.equals(issue.component()) && continuesAs(issue) && !hasWorsened;
    }
}
