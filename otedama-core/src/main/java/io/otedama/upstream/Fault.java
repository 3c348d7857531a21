package io.otedama.upstream;

import io.otedama.health.HealthCode;
import io.otedama.payout.ReserveUse;
import io.otedama.pipeline.Refusals;

/** The reasons why a source is down. The texts are fixed, because health checks and the dashboard publish them. */
enum Fault {
    DISCONNECTED(
            HealthCode.UPSTREAM_DISCONNECTED,
            "not connected, or no job yet",
            "Check the upstream's host and port, and this host's network."),
    REDIRECTED(
            HealthCode.UPSTREAM_REDIRECTED,
            "it has redirected the connection",
            "If this lasts, put the address that the upstream redirects to into its url."),
    TLS_FAILED(
            HealthCode.UPSTREAM_TLS_FAILING,
            "the TLS handshake fails",
            "Use the upstream's TLS port, or write stratum+tcp:// in its url if this port is not encrypted."),
    UNTRUSTED_CERTIFICATE(
            HealthCode.UPSTREAM_CERTIFICATE_UNTRUSTED,
            "its TLS certificate is not trusted",
            "Use the host name that the certificate is for, and check this host's clock. For a private or self-signed"
                    + " certificate, import it with keytool and start Java with -Djavax.net.ssl.trustStore=FILE."),
    WRONG_AUTHORITY(
            HealthCode.UPSTREAM_WRONG_AUTHORITY,
            "it cannot be authenticated by the authority key",
            "Compare the key in its url with the one that the upstream publishes, and check this host's clock."),
    HANDSHAKE_FAILED(
            HealthCode.UPSTREAM_HANDSHAKE_FAILING,
            "the Stratum handshake fails",
            "Check that the url suits the port: stratum+tcp:// for plain Stratum V1, stratum+ssl:// for TLS, and"
                    + " HOST:PORT/KEY for Stratum V2. If it does, the upstream may have banned this host."),
    LOGIN_REJECTED(
            HealthCode.UPSTREAM_LOGIN_REJECTED, "it rejects the login", "Check the upstream's user and password."),
    NO_TEMPLATE(HealthCode.NODE_NO_TEMPLATES, "the nodes supply no valid block template", "Check the nodes."),
    NODES_BEHIND(
            HealthCode.NODE_BEHIND_UPSTREAM,
            "Check that the nodes have peers and are synchronised, and that the upstreams mine the same chain."),
    RESERVE_EXHAUSTED(
            HealthCode.RESERVE_EXHAUSTED,
            Refusals.raiseReserve() + " If the scheme has no such parameter, use " + ReserveUse.DEPOSIT_COMMAND + "."),
    UNRESPONSIVE(
            HealthCode.UPSTREAM_UNRESPONSIVE,
            "it does not respond to shares",
            "Check the network path to the upstream."),
    REJECTING(
            HealthCode.UPSTREAM_REJECTING,
            "it rejects too many shares",
            "Check the account at the upstream, and that it mines this algorithm."),
    STALE_TIP(
            HealthCode.UPSTREAM_STALE_TIP,
            "it still mines on a replaced block",
            "Report it to the upstream's operator."),
    BEHIND(
            HealthCode.UPSTREAM_BEHIND,
            "it is at a lower block height than another source",
            "Report it to the upstream's operator, unless the other source mines another chain; then remove that one."),
    SMALL_EXTRANONCE(
            HealthCode.UPSTREAM_EXTRANONCE_SMALL,
            "it grants too small an extranonce2",
            "Lower upstreamExtranonce to what the upstream grants, which must be at least 4 bytes."),
    UNUSABLE_EXTRANONCE(
            HealthCode.UPSTREAM_EXTRANONCE_UNUSABLE,
            "it grants fewer than 4 bytes of extranonce2, which cannot be divided among miners",
            "This upstream cannot be used. Choose another one, or connect the miners to it directly."),
    NO_VERSION_ROLLING(
            HealthCode.UPSTREAM_NO_VERSION_ROLLING,
            "it does not allow version rolling",
            "Use an upstream port that supports BIP 310."),
    UNEXPECTED_COINBASE(
            HealthCode.UPSTREAM_COINBASE_UNEXPECTED,
            "its coinbase does not pay the expected address",
            "Check the upstream's user and expect."),
    INVALID_JOB(
            HealthCode.UPSTREAM_JOB_INVALID,
            "its job is invalid",
            "Check that the upstream mines this chain, and this host's clock."),
    LARGE_COINBASE(
            HealthCode.UPSTREAM_COINBASE_TOO_LARGE,
            "its coinbase is too large for the miners' firmware",
            SourceSwitch.COINBASE_REMEDY),
    LARGE_OWN_COINBASE(
            HealthCode.COINBASE_TOO_LARGE,
            "Wait for the next block. If your miners support a larger coinbase, list them in a file named by the firmware setting."),
    LONG_BRANCH(
            HealthCode.UPSTREAM_JOB_INVALID,
            "its merkle branch is implausibly long",
            "Report it to the upstream's operator."),
    NO_NEW_WORK(
            HealthCode.UPSTREAM_NO_NEW_WORK,
            "it has sent no new work for too long",
            "Report it to the upstream's operator.");

    private final HealthCode code;
    private final String cause;
    private final String remedy;

    Fault(HealthCode code, String remedy) {
        this(code, code.cause(), remedy);
    }

    Fault(HealthCode code, String cause, String remedy) {
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    HealthCode code() {
        return code;
    }

    String cause() {
        return cause;
    }

    String remedy() {
        return remedy;
    }

    /** Returns whether this is only an outage, which does not count as a failure while the source is idle. */
    boolean isOutage() {
        return isDisconnection() || this == NO_TEMPLATE;
    }

    boolean isCoinbaseSize() {
        return this == LARGE_COINBASE || this == LARGE_OWN_COINBASE;
    }

    /** Returns whether the connection has ended or could not be established. */
    boolean isDisconnection() {
        return switch (this) {
            case DISCONNECTED,
                    REDIRECTED,
                    TLS_FAILED,
                    UNTRUSTED_CERTIFICATE,
                    WRONG_AUTHORITY,
                    HANDSHAKE_FAILED,
                    LOGIN_REJECTED -> true;
            default -> false;
        };
    }
}
