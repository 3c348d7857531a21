package io.otedama.payment.context;

import static io.otedama.operation.Operation.ACCOUNT_CREATE;
import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;

/** Remedies that several health issues share. */
public final class Remedies {
    /** For an account that is neither an address nor registered. A correction would move only its present balance. */
    public static final String REGISTER_OWNER = "Register each name with "
            + ACCOUNT_CREATE.command().with("--adopt").with("--pay-to", "ADDRESS")
            + ", or with accounts().adopt in Java; it is paid after"
            + " accounts.addressDelay. If it is not a valid account name, or under"
            + " solo, let the authenticator return an address, and move the mature"
            + " balance with " + LEDGER_CORRECT.command()
            + ". If an application settles named accounts itself, set manualPayments to true.";

    public static final String RECONCILE = "Run " + LEDGER_RECONCILE.command() + ", and approve its sheet.";

    private Remedies() {}
}
