package io.otedama.upstream;

/** The reasons why a source is down. The texts are fixed, because health checks and the dashboard publish them. */
enum Fault {
    DISCONNECTED("not connected, or no job yet", "Check the upstream's URL and user, and this host's network."),
    NO_TEMPLATE("the nodes supply no valid block template", "Check the nodes."),
    UNRESPONSIVE("it does not respond to shares", "Check the network path to the upstream."),
    REJECTING("it rejects too many shares", "Check the account at the upstream, and that it mines this algorithm."),
    STALE_TIP("it still mines on a replaced block", "Report it to the upstream's operator."),
    SMALL_EXTRANONCE("it grants too small an extranonce2", "Lower upstreamExtranonce to what the upstream grants."),
    NO_VERSION_ROLLING("it does not allow version rolling", "Use an upstream port that supports BIP 310."),
    UNEXPECTED_COINBASE("its coinbase does not pay the expected address", "Check the upstream's user and expect."),
    INVALID_JOB("its job is invalid", "Check that the upstream mines this chain, and this host's clock."),
    NO_NEW_WORK("it has sent no new work for too long", "Report it to the upstream's operator.");

    private final String cause;
    private final String remedy;

    Fault(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    String cause() {
        return cause;
    }

    String remedy() {
        return remedy;
    }

    /** Returns whether this is a mere outage, which proves nothing against a source that is not in use. */
    boolean isOutage() {
        return this == DISCONNECTED || this == NO_TEMPLATE;
    }
}
