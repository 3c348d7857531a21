package io.otedama.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.auth.ApiKeys;
import io.otedama.gateway.auth.Authenticator;
import io.otedama.gateway.auth.FailureThrottle;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.auth.Tokens;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.http.AccessRule;
import io.otedama.gateway.http.Addresses;
import io.otedama.gateway.http.ApiContext;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.OriginRule;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.http.RequestPools;
import io.otedama.gateway.view.AbsentAccounts;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventTimes;
import io.otedama.gateway.view.PictureCache;
import io.otedama.gateway.view.PoolCard;
import io.otedama.gateway.view.PoolSite;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.PoolViews;
import io.otedama.testkit.VirtualClock;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the hub with several clients, without real sockets. */
class LiveHubTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final RequestPools pools = new RequestPools(1);
    private final Authenticator authenticator = new Authenticator(null, clock, "test");
    private final EventRing ring = new EventRing(clock.epochMillis());
    private final UnavailablePool pool = new UnavailablePool();
    private final FailureThrottle throttle = new FailureThrottle(clock, 10);
    private PoolSite site = PoolSite.DEFAULT;
    private final AccessRule rule = rule(PublicAccess.POOL);
    private final LiveHub hub = hub(rule);

    private AccessRule rule(PublicAccess access) {
        return new AccessRule(access, () -> site, name -> name, () -> AbsentAccounts.EMPTY);
    }

    private LiveHub hub(AccessRule access) {
        EventTimes eventTimes = new EventTimes();
        CoinList coins = new CoinList(pool, new PictureCache(pool, clock), eventTimes, clock);
        ApiContext context = new ApiContext(
                coins,
                access,
                authenticator,
                new Watchers(() -> AbsentAccounts.EMPTY),
                throttle,
                ApiContext.perAddress(HttpLimits.DEFAULT, clock),
                new OriginRule(List.of()),
                new Addresses(List.of()),
                pools);
        PoolViews views = new PoolViews(
                coins, eventTimes, () -> new PoolSource.About(PoolCard.of("test"), clock.epochMillis(), "", null));
        return new LiveHub(context, views, ring, clock, 10);
    }

    @AfterEach
    void close() {
        pools.close();
    }

    @Test
    void aMessageWithManyTopicsCostsNoMoreThanOneWithFew() {
        FakeLiveSocket socket = new FakeLiveSocket();
        String topics = IntStream.range(0, 500).mapToObj(i -> "\"x" + i + "\"").collect(Collectors.joining(","));

        var unused = join(socket, "{\"subscribe\":[" + topics + "]}");

        assertThat(socket.sent).hasSize(2 * LiveClient.MAX_TOPICS + 1);
    }

    private static InetAddress visitor(int number) {
        return Addresses.of(SocketAddress.inetSocketAddress(1, "127.0.0." + number));
    }

    @Test
    void aFullHubTakesSlotsFromTheVisitorThatHasMostButNotFromAnOperator() {
        FakeLiveSocket operator = new FakeLiveSocket();
        List<FakeLiveSocket> greedy =
                Stream.generate(FakeLiveSocket::new).limit(9).toList();
        greedy.forEach(socket -> join(socket, "{}"));
        clock.advance(Duration.ofSeconds(1));
        join(operator, token(key(Scope.READ)));
        assertThat(hub.tryAcquireSlot(visitor(1))).isFalse();

        for (int i = 0; i < 4; i++) {
            assertThat(hub.tryAcquireSlot(visitor(2))).isTrue();
            hub.add(new FakeLiveSocket(), visitor(2), rule);
        }

        assertThat(hub.tryAcquireSlot(visitor(2))).isFalse();
        assertThat(hub.tryAcquireSlot(visitor(1))).isFalse();
        assertThat(greedy)
                .filteredOn(socket -> socket.closeCode == LiveHub.TRY_AGAIN_LATER)
                .hasSize(4);
        assertThat(operator.closeCode).isZero();
        assertThat(hub.clientCount()).isEqualTo(10);
    }

    @Test
    void visitorsCannotHaveMoreStatesBuiltThanTheLimit() {
        LiveHub open = hub(rule(PublicAccess.MINERS));
        for (int i = 0; i < 64; i++) {
            String prefix = "\"miner:" + i + "x";
            String topics = IntStream.range(0, LiveClient.MAX_TOPICS)
                    .mapToObj(n -> prefix + n + "\"")
                    .collect(Collectors.joining(","));
            open.onMessage(
                    open.add(new FakeLiveSocket(), visitor(1), rule), visitor(1), "{\"subscribe\":[" + topics + "]}");
        }
        assertThat(pool.snapshotCalls).isEqualTo(LiveHub.MIN_STATES_PER_SECOND);

        open.tick();

        assertThat(pool.snapshotCalls).isEqualTo(2 * LiveHub.MIN_STATES_PER_SECOND);
    }

    private LiveClient join(FakeLiveSocket socket, String json) {
        assertThat(hub.tryAcquireSlot(visitor(1))).isTrue();
        LiveClient client = hub.add(socket, visitor(1), rule);
        send(client, json);
        return client;
    }

    private void send(LiveClient client, String json) {
        hub.onMessage(client, InetAddress.getLoopbackAddress(), json);
    }

    private void publishBlock(int height) {
        ring.onEvent(new PoolEvent.BlockFound(1, height, Hash256.ZERO, "alice", 50));
    }

    @Test
    void brokenClientIsClosedWithoutAffectingOthers() {
        String all = "{\"subscribe\":[\"pool\",\"blocks\"]}";
        List<FakeLiveSocket> sockets = List.of(new FakeLiveSocket(), new FakeLiveSocket(), new FakeLiveSocket());
        sockets.forEach(socket -> join(socket, all));
        // Breaks each client in turn, because the hub's iteration order is unspecified.
        for (FakeLiveSocket broken : sockets) {
            broken.broken = true;
            sockets.forEach(socket -> socket.sent.clear());
            publishBlock(1);
            assertThat(broken.closeCode).isEqualTo(LiveHub.INTERNAL_ERROR);
            broken.closeCode = 0;
            clock.advance(Duration.ofMillis(LiveHub.HEARTBEAT_MILLIS));
            hub.tick();
            assertThat(broken.closeCode).isEqualTo(LiveHub.INTERNAL_ERROR);
            for (FakeLiveSocket socket : sockets) {
                if (socket != broken) {
                    assertThat(socket.closeCode).isZero();
                    assertThat(socket.sent).hasSize(2);
                    assertThat(socket.sent.get(0)).contains("\"height\":1,");
                    assertThat(socket.sent.get(1)).contains("heartbeat");
                }
            }
            broken.broken = false;
            broken.closeCode = 0;
        }
        sockets.get(1).broken = true;
        hub.close();
        assertThat(sockets.get(0).closeCode).isEqualTo(LiveHub.GOING_AWAY);
        assertThat(sockets.get(2).closeCode).isEqualTo(LiveHub.GOING_AWAY);
    }

    @Test
    void poolFailureDoesNotCloseTheClient() {
        FakeLiveSocket socket = new FakeLiveSocket();
        pool.failure = new UnsupportedOperationException("the pool is broken");
        join(socket, "{\"subscribe\":[\"pool\",\"blocks\"]}");
        clock.advance(Duration.ofMillis(LiveHub.HEARTBEAT_MILLIS));
        hub.tick();
        assertThat(pool.snapshotCalls).isPositive();
        assertThat(socket.closeCode).isZero();
        assertThat(socket.sent).singleElement().asString().contains("heartbeat");
    }

    private String key(Scope scope) {
        return authenticator.keys().create("x", Set.of(scope), null, null, null).key();
    }

    private static String token(String text) {
        return "{\"token\":\"" + text + "\"}";
    }

    @Test
    void invalidatedCredentialClosesOnlyItsOwnConnections() {
        ApiKeys.CreatedKey key = authenticator.keys().create("x", Set.of(Scope.READ), null, null, null);
        Tokens.IssuedToken createdToken =
                authenticator.tokens().issue(Set.of(Scope.READ), null, Duration.ofHours(1), "");
        FakeLiveSocket withKey = new FakeLiveSocket();
        FakeLiveSocket withToken = new FakeLiveSocket();
        FakeLiveSocket withOther = new FakeLiveSocket();
        FakeLiveSocket anonymous = new FakeLiveSocket();
        join(withKey, token(key.key()));
        join(withToken, token(createdToken.token()));
        join(withOther, token(key(Scope.READ)));
        join(anonymous, "{\"subscribe\":[\"pool\"]}");
        hub.tick();
        assertThat(List.of(withKey, withToken, withOther, anonymous)).allMatch(socket -> socket.closeCode == 0);
        authenticator.keys().delete(key.id(), "");
        hub.tick();
        assertThat(withKey.closeCode).isEqualTo(LiveHub.POLICY_VIOLATION);
        assertThat(List.of(withToken, withOther, anonymous)).allMatch(socket -> socket.closeCode == 0);
        authenticator.tokens().revoke(createdToken.id());
        hub.tick();
        assertThat(withToken.closeCode).isEqualTo(LiveHub.POLICY_VIOLATION);
        assertThat(List.of(withOther, anonymous)).allMatch(socket -> socket.closeCode == 0);
    }

    @Test
    void expiredCredentialDoesNotCountAsAFailedGuess() {
        String token = authenticator
                .tokens()
                .issue(Set.of(Scope.READ), null, Duration.ofSeconds(1), "")
                .token();
        String key = authenticator
                .keys()
                .create("x", Set.of(Scope.READ), null, clock.epochMillis() + 1_000, null)
                .key();
        clock.advance(Duration.ofHours(1));
        key(Scope.READ);
        FakeLiveSocket socket = new FakeLiveSocket();
        LiveClient client = join(socket, "{}");
        for (int i = 0; i < 10; i++) {
            send(client, token(token));
            send(client, token(key));
        }
        assertThat(socket.sent).hasSize(20).allMatch(text -> text.contains("has expired"));
        assertThat(throttle.waitSeconds(InetAddress.getLoopbackAddress())).isZero();
        for (int i = 0; i < 10; i++) {
            send(client, token("otk_000000000000_guess"));
        }
        assertThat(throttle.waitSeconds(InetAddress.getLoopbackAddress())).isPositive();
    }

    @Test
    void switchingToAWeakerTokenRemovesTopicsAndHidesNames() {
        FakeLiveSocket socket = new FakeLiveSocket();
        LiveClient client = join(socket, token(key(Scope.READ)));
        send(client, "{\"subscribe\":[\"miner:alice\",\"miner:bob\",\"blocks\"]}");
        publishBlock(1);
        assertThat(socket.sent).singleElement().asString().contains("alice");
        socket.remainingCapacity = 0;
        client.offerState("miner:alice", "alice's");
        client.offerState("miner:bob", "bob's");
        publishBlock(2);
        assertThat(socket.sent).hasSize(1);
        String bob = authenticator
                .keys()
                .create("x", Set.of(Scope.MINER), "bob", null, null)
                .key();
        socket.sent.clear();
        socket.remainingCapacity = 100;
        send(client, token(bob));
        client.onWritable();
        client.offerState("miner:alice", "alice's again");
        client.offerState("miner:bob", "bob's again");
        publishBlock(3);
        assertThat(client.topics()).containsExactlyInAnyOrder("miner:bob", "blocks");
        assertThat(socket.sent).noneMatch(text -> text.contains("alice"));
        assertThat(socket.sent.get(0)).contains("needs a token");
        assertThat(socket.sent).contains("bob's", "bob's again").anyMatch(text -> text.contains("\"height\":2,"));
        assertThat(socket.sent.get(socket.sent.size() - 1)).contains("\"height\":3,");
    }

    @Test
    void switchingToAnEquivalentTokenKeepsSubscriptions() {
        FakeLiveSocket socket = new FakeLiveSocket();
        LiveClient client = join(socket, token(key(Scope.READ)));
        send(client, "{\"subscribe\":[\"miner:alice\",\"blocks\"]}");
        send(client, token(key(Scope.READ)));
        publishBlock(1);
        client.offerState("miner:alice", "alice's");
        assertThat(socket.sent).hasSize(2).allMatch(text -> text.contains("alice"));
    }

    @Test
    void disablingTheLeaderboardHidesNamesFromConnectedClients() {
        FakeLiveSocket socket = new FakeLiveSocket();
        assertThat(hub.tryAcquireSlot(visitor(1))).isTrue();
        send(hub.add(socket, visitor(1), rule(PublicAccess.MINERS)), "{\"subscribe\":[\"blocks\"]}");
        publishBlock(1);
        site = new PoolSite(null, null, false, true, false, Map.of(), true);
        publishBlock(2);

        assertThat(socket.sent).hasSize(2);
        assertThat(socket.sent.get(0)).contains("alice");
        assertThat(socket.sent.get(1)).doesNotContain("alice");
    }
}
