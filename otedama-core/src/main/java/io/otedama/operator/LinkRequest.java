package io.otedama.operator;

import io.otedama.account.AccountDirectory;
import io.otedama.account.RegisteredAccount;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds one {@link LinksAction}, and keeps its secrets, so that only their hashes reach the pool. Not thread-safe. */
public final class LinkRequest {
    private final LinkKind kind;
    private final boolean replace;
    private final boolean revoke;
    private final Map<String, String> secrets = new TreeMap<>();

    /**
     * @param replace whether accounts that have such a link get a new one
     * @param revoke whether links are revoked instead of issued
     */
    public LinkRequest(LinkKind kind, boolean replace, boolean revoke) {
        this.kind = kind;
        this.replace = replace;
        this.revoke = revoke;
    }

    /** Leaves out the closed accounts that have no link. */
    public LinksAction forAll(AccountDirectory accounts) {
        return forNames(accounts.all().stream()
                .filter(account -> accounts.isOpenName(account.name())
                        || !kind.hashOf(account).isEmpty())
                .map(RegisteredAccount::name)
                .toList());
    }

    public LinksAction forNames(List<String> names) {
        if (revoke) {
            return LinksAction.revoking(kind, names);
        }
        names.forEach(name -> secrets.put(name, WatcherAction.newSecret()));
        Map<String, String> hashes = new TreeMap<>(secrets);
        hashes.replaceAll((name, secret) -> WatcherAction.hash(secret));
        return new LinksAction(kind, hashes, replace);
    }

    /** Returns the secrets that the action has put into effect, in name order. */
    public Map<String, String> issued(LinksAction.Report report) {
        secrets.keySet().retainAll(new HashSet<>(report.changed()));
        return Collections.unmodifiableMap(secrets);
    }
}
