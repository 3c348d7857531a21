package io.otedama.spi;

/**
 * Decides who may mine, and says whom the work belongs to. Called on an event loop: must answer at once, from memory, and
 * never throw. Any thread. One that does not know now answers {@link Admission#unavailable}.
 *
 * <pre>{@code
 * Set<String> customers = Set.of("alice", "bob");
 * Pool.builder().authenticator((user, password) -> {
 *     String account = MinerAuthenticator.accountOf(user); // alice of alice.rig7
 *     return customers.contains(account)
 *             ? Admission.admitted(Owner.of(account))
 *             : Admission.refused("sign up at pool.example");
 * });
 * }</pre>
 */
@FunctionalInterface
public interface MinerAuthenticator {
    /**
     * @param user the user name as sent, 1 to {@link #maxNameChars} printable ASCII characters
     * @param password as sent, may be empty; must not be logged
     * @return who the owner is, in one spelling per account, or why this worker is refused
     */
    Admission admit(String user, String password);

    /** Miners with a longer user name are refused. */
    default int maxNameChars() {
        return SessionStore.MAX_NAME_CHARS;
    }

    /**
     * Admits everybody, for the account that the user name says: right as long as all rewards go to one address.
     */
    static MinerAuthenticator everybody() {
        return (user, password) -> Admission.admitted(Owner.of(accountOf(user)));
    }

    /** {@code account} of {@code account.worker}: the part before the first dot; the whole name when that is empty. */
    static String accountOf(String user) {
        int dot = user.indexOf('.');
        return dot <= 0 ? user : user.substring(0, dot);
    }
}
