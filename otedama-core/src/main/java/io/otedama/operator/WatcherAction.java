package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.operation.Operation;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

/**
 * Replaces or revokes the watcher link of a named account. Run it on the primary coin's ledger.
 *
 * @param secretHash the {@link #hash} of the new secret; empty to revoke the link
 */
public record WatcherAction(String account, String secretHash) implements OperatorAction<RegisteredAccount> {
    private static final int SECRET_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns a random secret that can be part of a URL. */
    public static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Returns the form in which the journal stores a secret. Secrets are random, so a fast hash suffices. */
    public static String hash(String secret) {
        return Sha256d.of(secret.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public Operation operation() {
        return secretHash.isEmpty() ? Operation.ACCOUNT_WATCHER_REVOKE : Operation.ACCOUNT_WATCHER;
    }

    @Override
    public String describeArguments(Network chain) {
        return "account=" + account + (secretHash.isEmpty() ? ", link revoked" : ", new link");
    }

    @Override
    public RegisteredAccount preview(CoinLedger ledger) {
        RegisteredAccount stored = ledger.namedAccount(account);
        return stored.watcherHash().equals(secretHash)
                ? stored
                : new AccountChanges(ledger, List.of()).withSameSettings(stored, secretHash, stored.addressChanges());
    }

    @Override
    public RegisteredAccount apply(CoinLedger ledger) {
        RegisteredAccount next = preview(ledger);
        if (!next.equals(ledger.namedAccount(account))) {
            AccountChanges.write(ledger, List.of(new AccountOutcome(next, true, List.of())));
        }
        return next;
    }
}
