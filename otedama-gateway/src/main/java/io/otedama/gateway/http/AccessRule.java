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
    private final PublicAccess open;
    private final Supplier<PoolSite> site;
    private final UnaryOperator<String> names;
    private final boolean mayBeRebound;

    /**
     * @param site read for every decision, because a separate gateway receives it from the pool
     * @param names maps any accepted spelling of an account or worker to the canonical one
     */
    public AccessRule(PublicAccess open, Supplier<PoolSite> site, UnaryOperator<String> names) {
        this(open, site, names, false);
    }

    private AccessRule(PublicAccess open, Supplier<PoolSite> site, UnaryOperator<String> names, boolean mayBeRebound) {
        this.open = open;
        this.site = site;
        this.names = names;
        this.mayBeRebound = mayBeRebound;
    }

    /** Returns the rule for one request, which is stricter if the {@link HostRule} suspects DNS rebinding. */
    public AccessRule of(RoutingContext request) {
        return HostRule.mayBeRebound(request) ? new AccessRule(open, site, names, true) : this;
    }

    /** Returns the canonical name of an account or worker, given any spelling that a login accepts. */
    public String known(String typed) {
        return names.apply(typed);
    }

    /**
     * Returns whether the caller has the permission.
     *
     * @param account the account whose private data is requested, or null
     */
    public boolean allows(Permission need, Caller caller, @Nullable String account) {
        return switch (need) {
            case OPEN -> true;
            case POOL -> open != PublicAccess.NONE || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case MINERS -> (listsMiners() && !mayBeRebound) || caller.has(Scope.READ);
            case ACCOUNT ->
                open == PublicAccess.MINERS || caller.has(Scope.READ) || (account != null && owns(caller, account));
            case ACCOUNT_OF_WHAT_IS_FOUND ->
                open == PublicAccess.MINERS || caller.has(Scope.READ) || caller.has(Scope.MINER);
            case ADMIN_READ -> caller.has(Scope.ADMIN_READ);
            case ADMIN_WRITE -> caller.has(Scope.ADMIN_WRITE);
        };
    }

    private boolean listsMiners() {
        return open == PublicAccess.MINERS && site.get().leaderboard();
    }

    /** Returns whether the caller may see which devices this account mines with. */
    public boolean showsDevices(Caller caller, String account) {
        return site.get().devices() || caller.has(Scope.READ) || owns(caller, account);
    }

    private boolean owns(Caller caller, String account) {
        String subject = caller.subject();
        return caller.owns(account)
                || (subject != null && caller.owns(subject) && known(subject).equals(known(account)));
    }

    /**
     * Checks that the caller has the permission.
     *
     * @param account the account whose private data is requested, or null
     * @throws ProblemException if access is denied
     */
    public void require(Permission need, Caller caller, @Nullable String account) {
        if (allows(need, caller, account)) {
            return;
        }
        if (need == Permission.MINERS && listsMiners()) {
            throw HostRule.unknownHost();
        }
        throw caller.isAnybody()
                ? new ProblemException(ProblemType.UNAUTHORIZED, "Send an API key or a token: Authorization: Bearer …")
                : new ProblemException(
                        ProblemType.FORBIDDEN, "The credential lacks the scope that this route requires");
    }
}
