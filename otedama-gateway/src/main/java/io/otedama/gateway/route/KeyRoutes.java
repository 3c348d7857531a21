package io.otedama.gateway.route;

import io.otedama.WorkerSnapshot;
import io.otedama.gateway.auth.ApiKeys;
import io.otedama.gateway.auth.Authenticator;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.auth.Tokens;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews.AddressView;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Admin routes for API keys and tokens. A credential can grant only scopes that it has, and only for its own lifetime. */
public final class KeyRoutes {
    private static final int MAX_SUBJECT_CHARS = 127;
    private static final String KEYS = "/api/v1/admin/keys";
    private static final String TOKENS = "/api/v1/admin/tokens";

    private final Authenticator authenticator;
    private final PoolClock clock;

    public KeyRoutes(Authenticator authenticator, PoolClock clock) {
        this.authenticator = authenticator;
        this.clock = clock;
    }

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.list(
                        KEYS,
                        Permission.ADMIN_READ,
                        request -> authenticator.keys().list()),
                ApiRoute.post(KEYS, List.of("name", "scopes", "subject", "expiresAt"), this::makeKey),
                ApiRoute.delete(KEYS + "/{id}", this::deleteKey),
                ApiRoute.list(
                        TOKENS,
                        Permission.ADMIN_READ,
                        request -> authenticator.tokens().list()),
                ApiRoute.post(TOKENS, List.of("scopes", "subject", "seconds"), this::makeToken),
                ApiRoute.delete(TOKENS + "/{id}", this::revokeToken));
    }

    private Reply makeKey(ApiRequest request) {
        String name = request.bodyText("name", ApiKeys.MAX_NAME_CHARS);
        Set<Scope> scopes = scopes(request);
        String subject = subject(request, scopes);
        Optional<Long> expiresAt = request.bodyNumber("expiresAt");
        if (expiresAt.isPresent() && expiresAt.get() <= clock.epochMillis()) {
            throw ApiRequest.bad("'expiresAt' is in the past");
        }
        requireToHave(request, scopes, expiresAt.orElse(Long.MAX_VALUE));
        String maker = request.caller().id();
        ApiKeys.Made made = authenticator.keys().make(name, scopes, subject, expiresAt.orElse(null), maker);
        return Reply.created(made).about("made key " + made.id());
    }

    private static void requireToHave(ApiRequest request, Set<Scope> scopes, long untilMillis) {
        if (!request.caller().mayGive(scopes, untilMillis)) {
            throw new ProblemException(
                    ProblemType.FORBIDDEN,
                    "Your credential lacks one of these scopes, or expires before the new one would");
        }
    }

    private static Set<Scope> scopes(ApiRequest request) {
        List<String> words = request.bodyTexts("scopes", Scope.values().length);
        Set<Scope> scopes = ApiRequest.valid(() -> Scope.parse(words));
        if (scopes.isEmpty()) {
            throw ApiRequest.bad("'scopes' is empty");
        }
        return scopes;
    }

    private @Nullable String subject(ApiRequest request, Set<Scope> scopes) {
        String subject = request.optionalBodyText("subject", MAX_SUBJECT_CHARS).orElse(null);
        if (scopes.contains(Scope.MINER)) {
            if (subject == null) {
                throw ApiRequest.bad("the scope miner needs a 'subject': the account that it grants access to");
            }
            requireAccount(request.access().known(subject), request.coins());
        }
        return subject;
    }

    /**
     * Checks that the subject is an existing account, or one that a login would create. A credential for anything else
     * would be useless.
     */
    private static void requireAccount(String subject, CoinList coins) {
        String owner = coins.own()
                .picture()
                .worker(subject)
                .map(WorkerSnapshot::account)
                .orElse(subject);
        AddressView login = coins.own().address(owner);
        boolean isAccount = coins.all().stream()
                .anyMatch(coin -> subject.equals(coin.address(owner).account())
                        || coin.miner(subject).isPresent());
        if (!isAccount) {
            throw ApiRequest.bad(
                    login.account() == null
                            ? "'subject' is not a valid account: " + login.problem()
                            : "'subject' must be the account alone, without spaces or a worker name: write "
                                    + login.account());
        }
    }

    private Reply deleteKey(ApiRequest request) {
        String id = request.param("id");
        Set<String> ended = authenticator.keys().delete(id, request.caller().id());
        if (ended.isEmpty()) {
            throw ApiRequest.notFound("There is no such key");
        }
        return Reply.nothing().about(withIt(id, ended));
    }

    /** Describes, for the audit log, the credentials that were deleted along with their creator. */
    private static String withIt(String id, Set<String> ended) {
        List<String> others =
                ended.stream().filter(other -> !other.equals(id)).sorted().toList();
        return others.isEmpty() ? "" : "also deleted: " + String.join(", ", others);
    }

    private Reply makeToken(ApiRequest request) {
        Set<Scope> scopes = scopes(request);
        String subject = subject(request, scopes);
        Duration life = request.bodySeconds(Tokens.MAX_LIFE);
        requireToHave(request, scopes, clock.epochMillis() + life.toMillis());
        String maker = request.caller().id();
        Tokens.Made made = authenticator.tokens().make(scopes, subject, life, maker);
        return Reply.created(made).about("made token " + made.id());
    }

    private Reply revokeToken(ApiRequest request) {
        String id = request.param("id");
        if (id.length() > 64) {
            throw ApiRequest.bad("that is not a token ID");
        }
        if (authenticator.keys().list().stream().anyMatch(key -> key.id().equals(id))) {
            throw ApiRequest.bad("that is the id of a key: use DELETE " + KEYS + "/" + id);
        }
        return Reply.nothing().about(withIt(id, authenticator.tokens().revoke(id)));
    }
}
