package io.otedama.gateway.http;

import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.view.KnownAccounts;
import io.otedama.gateway.view.PoolSite;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the client of an HTTP request has the {@link Permission} that a route requires, based on the scopes
 * of its credential and on which data the operator has made public.
 *
 * <p>Registered names are private whatever is public. A denial would confirm that a name exists, so they are not denied
 * but concealed: to a client that may not read one, it is an account that the pool has never seen.
 */
public final class AccessRule {
    /** Stands in for a concealed account. Account names are ASCII, so no account has this one. */
    private static final String NO_ACCOUNT = "\ufffd";

    private final PublicAccess publicAccess;
    private final Supplier<PoolSite> site;
    private final UnaryOperator<String> canonicalizer;
    private final Supplier<KnownAccounts> accounts;
    private final boolean rebindingSuspected;

    /**
     * @param site read for every decision, because a separate gateway receives it from the pool
     * @param canonicalizer maps any accepted spelling of an account or worker to the canonical one
     */
    public AccessRule(
            PublicAccess publicAccess,
            Supplier<PoolSite> site,
            UnaryOperator<String> canonicalizer,
            Supplier<KnownAccounts> accounts) {
        this(publicAccess, site, canonicalizer, accounts, false);
    }

    private AccessRule(
            PublicAccess publicAccess,
            Supplier<PoolSite> site,
            UnaryOperator<String> canonicalizer,
            Supplier<KnownAccounts> accounts,
            boolean rebindingSuspected) {
        this.publicAccess = publicAccess;
        this.site = site;
        this.canonicalizer = canonicalizer;
        this.accounts = accounts;
        this.rebindingSuspected = rebindingSuspected;
    }

    /** Returns the rule for one request, which is stricter if the {@link HostRule} suspects DNS rebinding. */
    public AccessRule of(RoutingContext request) {
        return HostRule.isRebindingSuspected(request)
                ? new AccessRule(publicAccess, site, canonicalizer, accounts, true)
                : this;
    }

    /** Returns the canonical name of an account or worker, given any spelling that a login accepts. */
    public String canonicalName(String name) {
        return canonicalizer.apply(name);
    }

    /**
     * Returns whether the caller has the permission.
     *
     * @param account the account whose private data is requested, or null
     */
    public boolean allows(Permission permission, Caller caller, @Nullable String account) {
        return switch (permission) {
            case OPEN -> true;
            case POOL -> !isConfined(caller) && allows(Permission.POOL_OR_LINK, caller, null);
            case POOL_OR_LINK -> publicAccess != PublicAccess.NONE || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case MINERS -> (listsMiners() && !rebindingSuspected) || caller.has(Scope.READ);
            case ACCOUNT ->
                publicAccess == PublicAccess.MINERS
                        || caller.has(Scope.READ)
                        || (account != null && owns(caller, account));
            case ACCOUNT_OF_WHAT_IS_FOUND ->
                publicAccess == PublicAccess.MINERS || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case ADMIN_READ -> caller.has(Scope.ADMIN_READ);
            case ADMIN_WRITE -> caller.has(Scope.ADMIN_WRITE);
            case ACCOUNTS_READ -> caller.has(Scope.ADMIN_READ) || caller.has(Scope.ACCOUNTS_WRITE);
            case ACCOUNTS_WRITE -> caller.has(Scope.ACCOUNTS_WRITE);
            case OWN_ACCOUNT -> caller.has(Scope.MINER);
            case OWNER -> Watchers.isOwner(caller);
        };
    }

    /** Returns whether the caller is a customer's link on a private pool, which reads nothing but its own account. */
    public boolean isConfined(Caller caller) {
        return publicAccess == PublicAccess.NONE && Watchers.isWatcher(caller);
    }

    private boolean listsMiners() {
        return publicAccess == PublicAccess.MINERS && site.get().leaderboard();
    }

    /** Returns whether the caller may see which devices this account mines with. */
    public boolean showsDevices(Caller caller, String account) {
        return site.get().devices() || hasCredentialFor(caller, account);
    }

    /** Returns whether the caller's credential covers this account, as opposed to the account being public. */
    public boolean hasCredentialFor(Caller caller, String account) {
        return caller.has(Scope.READ) || owns(caller, account);
    }

    /** Returns a test for the accounts that a list may show to the caller. The test does not block. */
    public Predicate<String> listed(Caller caller) {
        if (caller.has(Scope.READ)) {
            return account -> true;
        }
        KnownAccounts known = accounts.get();
        return account -> !known.isPrivate(account) || caller.owns(account);
    }

    /** Returns whether a block or an event may name this account, or a worker of it. Does not block. */
    public boolean showsName(Caller caller, String account) {
        return allows(Permission.MINERS, caller, null) && listed(caller).test(account);
    }

    /** Returns those of the accounts that are concealed from the caller. May block on the query store. */
    public Set<String> concealedAmong(Caller caller, List<String> candidates) {
        return caller.has(Scope.READ)
                ? Set.of()
                : accounts.get()
                        .privateAmong(candidates.stream()
                                .filter(account -> !caller.owns(account))
                                .toList());
    }

    /** Returns whether the account is concealed from the caller. May block on the query store. */
    public boolean conceals(Caller caller, String account) {
        return !concealedAmong(caller, List.of(account)).isEmpty();
    }

    /**
     * Returns the account to look up for the caller: one that does not exist if this one is concealed. The response
     * then comes from the same code as for an unknown account, so the two cannot differ.
     */
    public String accountToRead(Caller caller, String account) {
        return conceals(caller, account) ? NO_ACCOUNT : account;
    }

    private boolean owns(Caller caller, String account) {
        String subject = caller.subject();
        return caller.owns(account)
                || (subject != null
                        && caller.owns(subject)
                        && canonicalName(subject).equals(canonicalName(account)));
    }

    /**
     * Checks that the caller has the permission.
     *
     * @param account the account whose private data is requested, or null
     * @throws ProblemException if access is denied
     */
    public void require(Permission permission, Caller caller, @Nullable String account) {
        if (allows(permission, caller, account)) {
            return;
        }
        if (permission == Permission.MINERS && listsMiners()) {
            throw HostRule.unknownHost();
        }
        if (isConfined(caller) && permission != Permission.OWNER) {
            throw new ProblemException(
                    ProblemType.FORBIDDEN, "This pool is private, so a link reads only its own account");
        }
        throw caller.isAnonymous()
                ? new ProblemException(ProblemType.UNAUTHORIZED, "Send an API key or a token: Authorization: Bearer …")
                : new ProblemException(
                        ProblemType.FORBIDDEN, "The credential lacks the scope that this route requires");
    }
}
