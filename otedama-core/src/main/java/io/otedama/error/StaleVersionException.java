package io.otedama.error;

/** Thrown if a change is derived from a version of an account that has since been replaced. Nothing was changed. */
public class StaleVersionException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final long currentVersion;

    /**
     * Describes the conflict.
     *
     * @param currentVersion the stored version; 0 if the account does not exist
     */
    public StaleVersionException(String account, long givenVersion, long currentVersion) {
        super(describe(account, givenVersion, currentVersion));
        this.currentVersion = currentVersion;
    }

    /** Returns the stored version; 0 if the account does not exist. */
    public long currentVersion() {
        return currentVersion;
    }

    private static String describe(String account, long given, long current) {
        if (current == 0) {
            return "account " + account + " does not exist, so it has no version " + given
                    + ". Create it with version 0";
        }
        String conflict = given == 0
                ? " already exists. Choose another name, or read that account"
                : " is at version " + current + ", not " + given + ". Read it again,";
        return "account " + account + conflict + " and apply your change to version " + current;
    }
}
