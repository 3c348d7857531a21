package io.otedama.security;

/**
 * The escalating sanctions against a misbehaving client, mildest first. The guard returns each once as the score rises.
 */
public enum GuardStep {
    NONE,
    /** Send a warning, if the protocol supports it. */
    WARN,
    /** Resend the current job, in case it is working on the wrong one. */
    RESEND_JOB,
    /** Ask it to reconnect, in case its session state is out of sync. */
    RECONNECT,
    /** End the connection. */
    DROP,
    /** It is temporarily banned: close the connection, or reject just the worker if others share the connection. */
    BAN;

    boolean isAbove(GuardStep other) {
        return compareTo(other) > 0;
    }

    /** The milder of the two. */
    GuardStep atMost(GuardStep limit) {
        return isAbove(limit) ? limit : this;
    }

    /** The more severe of the two steps. */
    GuardStep atLeast(GuardStep limit) {
        return isAbove(limit) ? this : limit;
    }

    /** The step of that name; NONE for a name that is not known. */
    static GuardStep named(String name) {
        for (GuardStep step : values()) {
            if (step.name().equals(name)) {
                return step;
            }
        }
        return NONE;
    }
}
