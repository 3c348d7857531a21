package io.otedama.gateway.route;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.Accounts;
import io.otedama.account.Account;
import io.otedama.account.AccountDirectory;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StaleVersionException;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemException.FieldError;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.AccountView;
import io.otedama.gateway.view.Cursor;
import io.otedama.gateway.view.Page;
import io.otedama.gateway.view.PoolSource;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PutAccountsAction;
import io.otedama.operator.ResumeTransfersAction;
import io.otedama.operator.SettlementAction;
import io.otedama.operator.WatcherAction;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Routes for customer accounts and their watcher links. Settling moves a balance in the ledger, and resuming vouches for
 * every address after a restore, so these two need {@code admin:write} rather than the sign-up service's scope.
 */
public final class AccountRoutes {
    private static final String ACCOUNTS = "/api/v1/admin/accounts";
    private static final String ACCOUNT = ACCOUNTS + "/{name}";

    private final PoolSource pool;
    private final PoolClock clock;

    public AccountRoutes(PoolSource pool, PoolClock clock) {
        this.pool = pool;
        this.clock = clock;
    }

    public List<ApiRoute> routes() {
        List<String> putKeys = Stream.concat(Stream.of("version", "adopt", "dryRun"), AccountPatch.FIELDS.stream())
                .toList();
        return List.of(
                ApiRoute.get("/api/v1/watcher", Permission.OWN_ACCOUNT, AccountRoutes::watched),
                ApiRoute.get(ACCOUNTS, Permission.ACCOUNTS_READ, this::list)
                        .withQueryParameters("search")
                        .paginated(),
                ApiRoute.get(ACCOUNT, Permission.ACCOUNTS_READ, request -> view(existing(request))),
                ApiRoute.put(ACCOUNT, putKeys, this::put).requiring(Permission.ACCOUNTS_WRITE),
                ApiRoute.post(ACCOUNT + "/watcher", List.of(), this::newWatcher).requiring(Permission.ACCOUNTS_WRITE),
                ApiRoute.delete(ACCOUNT + "/watcher", this::revokeWatcher).requiring(Permission.ACCOUNTS_WRITE),
                ApiRoute.post(ACCOUNT + "/settle", List.of("total", "dryRun"), this::settle)
                        .withCoins(),
                // No route posts to an account's own path, so an account may be called "resume".
                ApiRoute.post(ACCOUNTS + "/resume", List.of("dryRun"), this::resume));
    }

    /** The account that the caller's credential reads. */
    record Watched(String account) {}

    private static Watched watched(ApiRequest request) {
        return new Watched(request.access()
                .canonicalName(Objects.requireNonNull(request.caller().subject())));
    }

    /**
     * A page of accounts.
     *
     * @param total the number of all accounts, whatever was searched for
     * @param transfersSuspended whether a restore has suspended the payouts of named accounts
     */
    record AccountPage(List<AccountView> items, @Nullable String next, int total, boolean transfersSuspended) {}

    private AccountPage list(ApiRequest request) {
        Accounts accounts = accounts();
        int limit = request.limit();
        String cursor = request.cursor();
        String after = cursor == null
                ? ""
                : ApiRequest.page(() -> Cursor.parts(cursor, 1).get(0));
        String search = request.text("search").orElse("").toLowerCase(Locale.ROOT);
        Stream<RegisteredAccount> rows =
                following(accounts.customers(), after).filter(account -> matches(account, search));
        Page<AccountView> page =
                Page.first(rows, limit, last -> Cursor.of(last.name())).map(this::view);
        return new AccountPage(
                page.items(), page.next(), accounts.count(), ledger().preview(new ResumeTransfersAction()));
    }

    /** Returns the accounts after a name, without passing over those before it. */
    private static Stream<RegisteredAccount> following(AccountDirectory customers, String after) {
        return Stream.iterate(
                        customers.page(after, PoolQuery.MAX_PAGE),
                        page -> !page.isEmpty(),
                        page -> customers.page(page.get(page.size() - 1).name(), PoolQuery.MAX_PAGE))
                .flatMap(List::stream);
    }

    private static boolean matches(RegisteredAccount account, String search) {
        Stream<String> addresses = account.settings().payouts().values().stream()
                .flatMap(payout -> payout.payTo().stream())
                .map(Payout.Part::address);
        return Stream.concat(Stream.of(account.name()), addresses)
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    /**
     * An account after a PUT.
     *
     * @param changed false if it already had these settings
     */
    record Stored(@JsonUnwrapped AccountView account, boolean changed) {}

    private Reply put(ApiRequest request) {
        String name = request.param("name");
        long version = request.bodyNumber("version")
                .filter(number -> number >= 0)
                .orElseThrow(() ->
                        BodyFields.invalid("version", "must be the version that you read, or 0 to create the account"));
        Account stored = accounts().find(name).orElse(Account.named(name));
        Account changed = AccountPatch.apply(Objects.requireNonNull(request.body()), stored);
        // The omitted settings were taken from the stored version, so the change must not replace a later one.
        if (version > stored.version()) {
            throw stale(new StaleVersionException(name, version, stored.version()));
        }
        List<Account> accounts = List.of(changed.withVersion(version));
        try {
            PutAccountsAction action = new PutAccountsAction(accounts, request.bodyFlag("adopt"));
            if (!request.caller().has(Scope.ADMIN_WRITE)) {
                requireNoMinersAddress(request, action);
            }
            PutAccountsAction.Result result =
                    perform(request, ledger(), action).accounts().get(0);
            return Reply.ok(new Stored(view(result.account()), result.isChanged()));
        } catch (ProblemException e) {
            throw e.type() == ProblemType.BAD_REQUEST && canBeAdopted(accounts) ? nameInLedger() : e;
        }
    }

    /** An address that mines has signed up for nothing, so its fee and its payouts are not a sign-up service's to change. */
    private void requireNoMinersAddress(ApiRequest request, PutAccountsAction action) {
        // The preview has the canonical spelling.
        PutAccountsAction.Result plan =
                translated(() -> ledger().preview(action)).accounts().get(0);
        String name = plan.account().name();
        if (plan.isChanged()
                && plan.account().isAddress()
                && request.coins().all().stream()
                        .anyMatch(coin -> coin.miner(name).isPresent())) {
            throw new ProblemException(
                    ProblemType.FORBIDDEN,
                    "This address has mined or been paid here, so changing its settings needs admin:write");
        }
    }

    private boolean canBeAdopted(List<Account> accounts) {
        try {
            ledger().preview(new PutAccountsAction(accounts, true));
            return true;
        } catch (ConfigurationException invalidAnyway) {
            return false;
        }
    }

    private static ProblemException nameInLedger() {
        return new ProblemException(
                ProblemType.NAME_IN_LEDGER,
                "The name is already in the ledger, and may have a balance. Choose another name, or send"
                        + " \"adopt\":true if this customer owns those earnings");
    }

    /**
     * A new watcher link. Its secret is shown only once.
     *
     * @param token the secret as a bearer credential
     */
    record WatcherLink(String account, long version, String secret, String link, String token) {}

    private Reply newWatcher(ApiRequest request) {
        String secret = WatcherAction.newSecret();
        WatcherAction action = new WatcherAction(existing(request).name(), WatcherAction.hash(secret));
        RegisteredAccount account = perform(request, ledger(), action);
        return Reply.created(new WatcherLink(
                account.name(), account.version(), secret, "/#/watch/" + secret, Watchers.PREFIX + secret));
    }

    private Reply revokeWatcher(ApiRequest request) {
        perform(request, ledger(), new WatcherAction(existing(request).name(), ""));
        return Reply.noContent();
    }

    private Reply settle(ApiRequest request) {
        long total = request.bodyNumber("total")
                .filter(number -> number >= 0)
                .orElseThrow(() -> BodyFields.invalid(
                        "total", "must be the total ever settled for this account and coin, in base units"));
        OperatorLedger ledger = LedgerRoutes.coinOf(pool, request).treasury().operatorLedger();
        return Reply.ok(
                perform(request, ledger, new SettlementAction(existing(request).name(), total)));
    }

    /** The result of resuming transfers. */
    record Resumed(boolean wasSuspended) {}

    private Reply resume(ApiRequest request) {
        return Reply.ok(new Resumed(perform(request, ledger(), new ResumeTransfersAction())));
    }

    private static <R> R perform(ApiRequest request, OperatorLedger ledger, OperatorAction<R> action) {
        return translated(() -> request.bodyFlag("dryRun") ? ledger.preview(action) : ledger.apply(action));
    }

    /** Calls the ledger, and turns its rejections into problem responses. */
    private static <R> R translated(Supplier<R> call) {
        try {
            return call.get();
        } catch (StaleVersionException e) {
            throw stale(e);
        } catch (ConfigurationException e) {
            throw invalid(e.problems());
        }
    }

    private static ProblemException stale(StaleVersionException e) {
        return new ProblemException(ProblemType.STALE_VERSION, String.valueOf(e.getMessage()));
    }

    private static ProblemException invalid(List<ConfigProblem> problems) {
        return ProblemException.invalid(problems.stream()
                .map(problem -> new FieldError(
                        problem.key().equals("fee") ? AccountPatch.FEE : problem.key(),
                        problem.problem() + ". " + problem.remedy()))
                .toList());
    }

    private RegisteredAccount existing(ApiRequest request) {
        return accounts()
                .registered(request.param("name"))
                .orElseThrow(() -> ApiRequest.notFound("No such account is registered"));
    }

    private AccountView view(RegisteredAccount account) {
        return AccountView.of(account, clock.epochMillis());
    }

    private Accounts accounts() {
        return pool.accounts().orElseThrow(ApiRequest::notStarted);
    }

    /** Returns the primary coin's ledger, which holds the accounts of all coins. */
    private OperatorLedger ledger() {
        return pool.coins().stream()
                .findFirst()
                .orElseThrow(ApiRequest::notStarted)
                .treasury()
                .operatorLedger();
    }
}
