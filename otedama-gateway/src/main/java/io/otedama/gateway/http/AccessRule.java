package io.otedama.gateway.http;

import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.view.PoolSite;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the client of an HTTP request has the {@link Permission} that a route requires, based on the scopes
 * of its credential and on which data the operator has made public.
 */
public final class AccessRule {
    private final PublicAccess publicAccess;
    private final Supplier<PoolSite> site;
    private final UnaryOperator<String> canonicalizer;
    private final boolean rebindingSuspected;

    /**
     * @param site read for every decision, because a separate gateway receives it from the pool
     * @param canonicalizer maps any accepted spelling of an account or worker to the canonical one
     */
    public AccessRule(PublicAccess publicAccess, Supplier<PoolSite> site, UnaryOperator<String> canonicalizer) {
        this(publicAccess, site, canonicalizer, false);
    }

    private AccessRule(
            PublicAccess publicAccess,
            Supplier<PoolSite> site,
            UnaryOperator<String> canonicalizer,
            boolean rebindingSuspected) {
        this.publicAccess = publicAccess;
        this.site = site;
        this.canonicalizer = canonicalizer;
        this.rebindingSuspected = rebindingSuspected;
    }

    /** Returns the rule for one request, which is stricter if the {@link HostRule} suspects DNS rebinding. */
    public AccessRule of(RoutingContext request) {
        return HostRule.isRebindingSuspected(request) ? new AccessRule(publicAccess, site, canonicalizer, true) : this;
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
            case POOL -> publicAccess != PublicAccess.NONE || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case MINERS -> (listsMiners() && !rebindingSuspected) || caller.has(Scope.READ);
            case ACCOUNT ->
                publicAccess == PublicAccess.MINERS
                        || caller.has(Scope.READ)
                        || (account != null && owns(caller, account));
            case ACCOUNT_OF_WHAT_IS_FOUND ->
                publicAccess == PublicAccess.MINERS || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case ADMIN_READ -> caller.has(Scope.ADMIN_READ);
            case ADMIN_WRITE -> caller.has(Scope.ADMIN_WRITE);
        };
    }

    private boolean listsMiners() {
        return publicAccess == PublicAccess.MINERS && site.get().leaderboard();
    }

    /** Returns whether the caller may see which devices this account mines with. */
    public boolean showsDevices(Caller caller, String account) {
        return site.get().devices() || caller.has(Scope.READ) || owns(caller, account);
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
        throw caller.isAnonymous()
                ? new ProblemException(ProblemType.UNAUTHORIZED, "Send an API key or a token: Authorization: Bearer …")
                : new ProblemException(
                        ProblemType.FORBIDDEN, "The credential lacks the scope that this route requires");
    }
}
