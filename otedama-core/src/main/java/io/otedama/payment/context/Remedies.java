package io.otedama.payment.context;

/** Remedies that several health issues share. */
public final class Remedies {
    /** For an account that is neither an address nor registered. A correction would move only its present balance. */
    public static final String REGISTER_OWNER =
            "Register each name with account create NAME --adopt --pay-to ADDRESS, or with accounts().adopt in Java;"
                    + " it is paid after accounts.addressDelay."
                    + " If it is not a valid account name, or under solo, let the authenticator return an address, and move"
                    + " the mature balance with ledger correct. If an application settles named accounts itself, set"
                    + " manualPayments to true.";

    private Remedies() {}
}
