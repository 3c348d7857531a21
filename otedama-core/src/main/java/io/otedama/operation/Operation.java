package io.otedama.operation;

import java.util.List;
import java.util.Optional;

/**
 * Everything that an operator can do: each command, and each admin route that changes something. An entry gives its title in
 * the activity log, its command and its route; an empty string means that it has none.
 */
public enum Operation {
    // The ledger
    LEDGER_ASSIGN("Assign an upstream payment", "ledger assign", "POST /ledger/assign"),
    LEDGER_CLOSE_RESTORE("Close a restore", "ledger close-restore", "POST /ledger/close-restore"),
    LEDGER_CONFIRM_NEW("Confirm a new ledger", "ledger confirm-new", "POST /ledger/confirm-new"),
    LEDGER_CORRECT("Correction", "ledger correct", "POST /ledger/correct"),
    LEDGER_DEPOSIT("Deposit", "ledger deposit", "POST /ledger/deposit"),
    LEDGER_RECONCILE("Reconcile", "ledger reconcile", "POST /ledger/reconcile"),
    LEDGER_REVERSE("Reversal", "ledger reverse", "POST /ledger/reverse"),
    LEDGER_SHARE("Share recovered rewards", "ledger share", "POST /ledger/share"),
    LEDGER_WITHDRAW("Withdrawal", "ledger withdraw", "POST /ledger/withdraw"),
    LEDGER_WRITE_OFF("Write off", "ledger write-off", "POST /ledger/write-off"),
    REGIONS_ACCEPT_LOSS("Accept a region's loss", "regions accept-loss", "POST /regions/{server}/accept-loss"),

    // Payouts
    PAYOUT_APPROVE("Approve a payout run", "", "POST /payout/approve"),
    PAYOUT_APPROVE_PREVIEW("Approve a previewed payout", "", "POST /payout/preview/{id}/approve"),
    PAYOUT_BOOK("Book wallet transactions", "payout book", "POST /payout/book"),
    PAYOUT_CANCEL("Cancel a payment", "payout cancel", "POST /payout/cancel"),
    PAYOUT_HOLD("Pause payouts", "payout hold", "POST /payout/hold"),
    PAYOUT_IGNORE("Ignore wallet transactions", "payout ignore", "POST /payout/ignore"),
    PAYOUT_PAID("Book a manual payment", "payout paid", "POST /payout/paid"),
    PAYOUT_RAISE("Bump a fee", "payout raise", "POST /payout/raise"),
    PAYOUT_RELEASE("Resume payouts", "payout release", "POST /payout/release"),
    PAYOUT_RUN("Make a payout run due", "payout run", "POST /payout/run"),

    // Customer accounts
    ACCOUNT_APPROVE("Approve an address", "account approve", "POST /accounts/{name}/approve"),
    ACCOUNT_CREATE("Save an account", "account create", "PUT /accounts/{name}"),
    ACCOUNT_ERASE_CONTACT("Erase a contact", "", "DELETE /accounts/{name}/contacts/{id}"),
    ACCOUNT_IMPORT("Import accounts", "account import", "POST /accounts/import"),
    ACCOUNT_LINKS("Issue or revoke links", "account links", "POST /accounts/links"),
    ACCOUNT_OWNER_CHANGE("Owner change", "", ""),
    ACCOUNT_RESUME("Resume transfers", "account resume", "POST /accounts/resume"),
    ACCOUNT_SET("Save an account", "account set", "PUT /accounts/{name}"),
    ACCOUNT_SETTLE("Settlement", "account settle", "POST /accounts/{name}/settle"),
    ACCOUNT_WATCHER("Issue a watcher link", "account watcher", "POST /accounts/{name}/watcher"),
    ACCOUNT_WATCHER_REVOKE("Revoke a watcher link", "account watcher", "DELETE /accounts/{name}/watcher"),

    // Miners
    DRAIN("Stop accepting miners", "", "POST /drain"),
    FLEET_DISMISS("Dismiss workers", "", "POST /fleet/dismiss"),
    GUARD_BAN("Ban", "", "POST /bans"),
    GUARD_UNBAN("Lift a ban", "guard unban", "DELETE /bans/{network}"),
    WORKER_PIN("Pin a difficulty", "", "PUT /workers/{name}/difficulty"),
    WORKER_UNPIN("Return to vardiff", "", "DELETE /workers/{name}/difficulty"),

    // Credentials
    KEY_CREATE("Create an API key", "", "POST /keys"),
    KEY_DELETE("Delete an API key", "", "DELETE /keys/{id}"),
    TOKEN_CREATE("Create a token", "", "POST /tokens"),
    TOKEN_REVOKE("Revoke a token", "", "DELETE /tokens/{id}"),

    // Commands that read, run a process, or manage files and hosts
    ACCOUNT_EXPORT("account export"),
    ACCOUNT_LIST("account list"),
    ACCOUNT_SHOW("account show"),
    BACKUP("backup"),
    CHECK("check"),
    DEMO("demo"),
    DRILL("drill"),
    FEDERATION_KEY("federation key"),
    FEDERATION_SHOW("federation show"),
    GATEWAY("gateway"),
    GUARD_LIST("guard list"),
    GUARD_WHY("guard why"),
    INIT("init"),
    JOURNAL_INSPECT("journal inspect"),
    JOURNAL_TAIL("journal tail"),
    LEDGER_EARNINGS("ledger earnings"),
    LEDGER_EXPLAIN("ledger explain"),
    LEDGER_REPORT("ledger report"),
    LEDGER_REWARDS("ledger rewards"),
    LEDGER_SHOW("ledger show"),
    LEDGER_STATEMENT("ledger statement"),
    LEDGER_SUMMARY("ledger summary"),
    LEDGER_VERIFY("ledger verify"),
    MINE("mine"),
    NOTIFY_TEST("notify test"),
    PAYOUT_PLAN("payout plan"),
    PAYOUT_SIMULATE("payout simulate"),
    PAYOUT_STATUS("payout status"),
    PROFILE("profile"),
    PROXY("proxy"),
    REGIONS_KEY("regions key"),
    REPLICA_FOUND("replica found"),
    REPLICA_JOIN("replica join"),
    REPLICA_PROMOTE("replica promote"),
    REPLICA_REMOVE("replica remove"),
    REPLICA_STATUS("replica status"),
    REPLICA_TAKE_OVER("replica take-over"),
    REPLICA_WITNESS("replica witness"),
    RESTORE("restore"),
    RUN("run"),
    SERVICE_IMPORT("service import"),
    SIGNER_ALLOW("signer allow"),
    SIGNER_INIT("signer init"),
    SIGNER_RUN("signer run"),
    SIGNER_STATUS("signer status"),
    STORE_REBUILD("store rebuild");

    private static final String ADMIN_PATH = "/api/v1/admin";

    private final String title;
    private final String command;
    private final String route;

    /**
     * A route of the admin API.
     *
     * @param path the whole path in OpenAPI notation, such as {@code /api/v1/admin/bans/{network}}
     */
    public record Route(String method, String path) {
        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    Operation(String command) {
        this(command, command, "");
    }

    Operation(String title, String command, String route) {
        this.title = title;
        this.command = command;
        this.route = route;
    }

    /** Returns its name in the activity log, which is the same for the command, the route and the Java call. */
    public String title() {
        return title;
    }

    /** Returns the words that select its command, such as {@code payout} and {@code release}; none if it has no command. */
    public List<String> commandWords() {
        return command.isEmpty() ? List.of() : List.of(command.split(" "));
    }

    public Optional<Route> route() {
        int space = route.indexOf(' ');
        return space < 0
                ? Optional.empty()
                : Optional.of(new Route(route.substring(0, space), ADMIN_PATH + route.substring(space + 1)));
    }
}
