package io.otedama.payment.context;

import static io.otedama.operation.Operation.ACCOUNT_CREATE;
import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;

import io.otedama.chain.Network;

/** Remedies that several health issues share. */
public final class Remedies {
    /** For an account that is neither an address nor registered. A correction would move only its present balance. */
    public static String registerOwner(Network chain) {
        return "Register each name with "
                + ACCOUNT_CREATE
                        .command()
                        .with("--adopt")
                        .with("--pay-to", "ADDRESS")
                        .coin(chain)
                + ", or with accounts().adopt in Java; it is paid after"
                + " accounts.addressDelay. If it is not a valid account name, or under"
                + " solo, let the authenticator return an address, and move the mature"
                + " balance with " + LEDGER_CORRECT.command().coin(chain)
                + ". If an application settles named accounts itself, set manualPayments to true.";
    }

    public static String reconcile(Network chain) {
        return "Run " + LEDGER_RECONCILE.command().coin(chain) + ", and approve its sheet.";
    }

    private Remedies() {}
}
