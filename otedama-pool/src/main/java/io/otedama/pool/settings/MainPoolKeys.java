package io.otedama.pool.settings;

import io.otedama.pool.input.Section;

/** Rejects the settings that a regional server takes from its main pool, or cannot have. */
final class MainPoolKeys {
    private static final String PROBLEM = "cannot be set on a regional server, which ";
    private static final String TAKEN = PROBLEM + "takes it from the main pool";
    private static final String NO_LEDGER = PROBLEM + "has no ledger and pays nobody";
    private static final String REMEDY = "Remove it here, and set it on the main pool";

    private MainPoolKeys() {}

    /** Checks the top level of a regional server's settings. */
    static void reject(Section root, CustomParts custom) {
        rejectInCoin(root);
        root.forbid(TAKEN, REMEDY, "payout", "minerPassword");
        root.forbid(NO_LEDGER, REMEDY, "manualPayments");
        root.forbid(PROBLEM + "takes the customer accounts and accounts.logins from the main pool", REMEDY, "accounts");
        root.forbid(PROBLEM + "mines on its own nodes only", "Remove it", "upstreams");
        root.forbid(
                PROBLEM + "is not a cluster node",
                "Remove it. For failover, run several regional servers, each with its own name",
                "replica");
        if (!root.isOff("backup") && root.section("backup").has("to")) {
            root.addProblem("backup", NO_LEDGER, REMEDY);
        }
        if (RegionKeys.isSet(root, MainPoolSettings.KEY)) {
            root.forbid(
                    "cannot be combined with region",
                    "Set regions on the main pool, and region on each regional server",
                    MainPoolSettings.KEY);
        }
        if (custom.wallet() != null) {
            root.addProblem("wallet", NO_LEDGER, REMEDY);
        }
    }

    /** Checks the keys that the top level shares with an entry of {@code merged}. */
    static void rejectInCoin(Section coin) {
        coin.forbid(TAKEN, REMEDY, "address");
        coin.forbid(NO_LEDGER, REMEDY, "wallet", "walletPassphrase", SignerUrl.KEY_FILE, "payments");
    }
}
