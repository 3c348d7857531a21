package io.otedama.region;

import io.otedama.spi.ComponentHealth;

/** The health issues of regional servers and their main pool, each with its public cause and remedy. */
enum RegionIssue {
    SERVER_LAGS(
            "REGION_LAGGING",
            "a regional server's shares reach the ledger late",
            "Check that the server is running, that it and this pool reach the broker, and that both clocks are right. Its shares are booked when it is back. If it is retired and fully booked, remove it from regions.servers."),
    OTHER_TIP(
            "REGION_ON_OTHER_TIP",
            "a regional server mines on another tip than the main pool",
            "Compare the nodes of both, and restart the daemon that is behind."),
    SERVER_UNHEALTHY(
            "REGION_UNHEALTHY",
            "a regional server reports a health issue",
            "Apply the remedy that the health of that server gives."),
    DUPLICATE_NAME(
            "REGION_DUPLICATE_NAME",
            "two regional servers run under one name",
            "The shares of both are credited. Stop one of them, and give it its own name and an empty data directory."),
    GAP(
            "REGION_GAP",
            "the ledger lacks shares that a regional server cannot send again",
            "Restore the main pool from a newer backup, or give that server its old journal segments back. To give up those shares and book its later ones, run 'regions accept-loss NAME'."),
    JOURNAL_REPLACED(
            "REGION_JOURNAL_REPLACED",
            "a regional server was restored or wiped, and may have lost shares",
            "If its previous data directory still exists, run the server on it until its lag is gone. Otherwise compensate its miners for that period with 'ledger correct' if you wish. Then run 'regions accept-loss NAME'."),
    REPRICED(
            "REGION_REPRICED",
            "a regional server's earlier work is credited under a later payout scheme",
            "Check the blocks of that period with 'ledger explain', and compensate miners with 'ledger correct' if you wish. Then run 'regions accept-loss NAME'."),
    REJECTED_MESSAGES(
            "REGION_MESSAGES_REJECTED",
            "messages from regional servers are rejected",
            "The detail gives the reason. Compare each name and key in regions.servers with what 'regions key' prints on that server. If the sender is not yours, restrict who may write to the topic."),
    BOOKING_FAILS(
            "REGION_BOOKING_FAILING",
            "the shares of regional servers cannot be booked",
            "If journal or pipeline reports an issue, apply its remedy. Otherwise restart the pool. The servers keep their shares meanwhile."),
    MAIN_LAGS(
            "MAIN_POOL_LAGGING",
            "the main pool has not booked this server's recent shares",
            "Check the broker and the main pool's health, and that regions.servers there lists this server's name and key. Keep the data directory, which holds the shares until they are booked."),
    NO_CONTACT(
            "MAIN_POOL_NO_CONTACT",
            "the main pool has booked nothing for region.maxLag, so the mining ports are closed",
            MAIN_LAGS.remedy),
    REJECTED_REPLIES(
            "MAIN_POOL_REPLIES_REJECTED",
            "replies from the main pool are rejected",
            "Set region.mainKey to what 'regions key' prints on the main pool, and restart this server."),
    EXPORT_FAILS(
            "REGION_EXPORT_FAILING",
            "the journal cannot be exported",
            "Check the disk that holds the data directory, and restart this server."),
    SETTINGS_CHANGED(
            "MAIN_POOL_SETTINGS_CHANGED",
            "the main pool's settings have changed, so the mining ports are closed",
            "Restart this server, unless it restarts by itself.");

    /** A longer lag, or a longer time on another tip, is an issue. */
    static final long TOLERANCE_MS = 60_000;

    private final String code;
    private final String cause;
    private final String remedy;

    RegionIssue(String code, String cause, String remedy) {
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    ComponentHealth degraded(String component, String detail) {
        return ComponentHealth.degraded(component, detail).because(code, cause, remedy);
    }

    ComponentHealth down(String component, String detail) {
        return ComponentHealth.down(component, detail).because(code, cause, remedy);
    }
}
