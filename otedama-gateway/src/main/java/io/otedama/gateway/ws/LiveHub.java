package io.otedama.gateway.ws;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.PoolException;
import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.http.AccessRule;
import io.otedama.gateway.http.ApiContext;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.Json;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventView;
import io.otedama.gateway.view.MinerDetailView;
import io.otedama.gateway.view.PoolViews;
import io.otedama.internal.Log;
import io.otedama.security.RepeatLog;
import io.otedama.security.Source;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds all WebSocket clients, handles their messages and broadcasts updates. Thread-safe; {@link #tick} must be called from
 * one thread at a time and may block on the query store.
 */
public final class LiveHub {
    /** The interval between heartbeats. */
    public static final long HEARTBEAT_MILLIS = 15_000;

    /** A client that reads nothing for this long is disconnected. */
    public static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a client may take to send its token, if one is required. */
    public static final long TOKEN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    static final int POLICY_VIOLATION = 1008;
    static final int INTERNAL_ERROR = 1011;
    static final int TRY_AGAIN_LATER = 1013;
    static final int GOING_AWAY = 1001;

    private static final String NO_SCOPE = "this topic needs a token with the required scope";
    private static final String TOO_MANY_TOPICS = "a client has at most " + LiveClient.MAX_TOPICS + " topics";

    /** The topics of one message that are checked. Each can cost an address lookup and an error message. */
    private static final int MAX_CHECKED_TOPICS = 2 * LiveClient.MAX_TOPICS;

    /** The account states built for visitors per second, unless more clients than that are allowed. */
    static final int MIN_STATES_PER_SECOND = 512;

    private static final Log LOG = Log.of(LiveHub.class);

    private final ApiContext apiContext;
    private final PoolViews views;
    private final EventRing events;
    private final PoolClock clock;

    private final RepeatLog log = new RepeatLog(LOG);
    private final Semaphore slots;
    private final UpdateTurns<Audience> turns;

    /** The states that visitors get as soon as they subscribe. Beyond it they wait for a tick. Guarded by itself. */
    private final TokenBucket firstStates;

    private final Set<LiveClient> clients = ConcurrentHashMap.newKeySet();

    private long lastHeartbeatMillis;

    /**
     * @param maxClients the maximum number of connected clients
     */
    public LiveHub(ApiContext apiContext, PoolViews views, EventRing events, PoolClock clock, int maxClients) {
        this.apiContext = apiContext;
        this.views = views;
        this.events = events;
        this.clock = clock;
        this.slots = new Semaphore(maxClients);
        int statesPerSecond = Math.max(MIN_STATES_PER_SECOND, maxClients);
        this.turns = new UpdateTurns<>(statesPerSecond);
        this.firstStates = new TokenBucket(statesPerSecond, statesPerSecond, clock.nanoTime());

        this.lastHeartbeatMillis = clock.epochMillis();
        events.attach(this::onEvent);
    }

    /**
     * Reserves a slot for one more client. If all are taken, the visitor that has most loses its newest one, provided that it
     * keeps at least as many as this visitor will have. Returns false otherwise.
     */
    boolean tryAcquireSlot(InetAddress address) {
        if (slots.tryAcquire()) {
            return true;
        }
        Map<Source, List<LiveClient>> byVisitor = clients.stream()
                .filter(client -> !client.isTrusted())
                .collect(Collectors.groupingBy(LiveClient::visitor));
        List<LiveClient> most = byVisitor.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        if (most.size()
                < byVisitor
                                .getOrDefault(Source.of(address.getAddress()), List.of())
                                .size()
                        + 2) {
            return false;
        }
        LiveClient newest = Collections.max(most, Comparator.comparingLong(LiveClient::connectedAtNs));
        if (!clients.remove(newest)) { // It has just left, or lost its slot to another client.
            return slots.tryAcquire();
        }
        newest.close(TRY_AGAIN_LATER, "too many clients are connected from this address");
        return true;
    }

    /** Releases a slot that was reserved for a client that never connected. */
    void releaseSlot() {
        slots.release();
    }

    LiveClient add(LiveSocket socket, InetAddress address, AccessRule access) {
        LiveClient client =
                new LiveClient(socket, Source.of(address.getAddress()), clock.nanoTime(), access::showsName);
        clients.add(client);
        return client;
    }

    void remove(LiveClient client) {
        if (clients.remove(client)) {
            slots.release();
        }
    }

    /** Returns the number of connected clients. */
    public int clientCount() {
        return clients.size();
    }

    private void onEvent(EventView event) {
        forEachClient(client -> client.onEvent(event));
    }

    /** Runs an action for every client. A client for which it fails is disconnected, and the others are unaffected. */
    private void forEachClient(Consumer<LiveClient> action) {
        for (LiveClient client : clients) {
            try {
                action.accept(client);
            } catch (RuntimeException e) {
                disconnectAfterError(client, e);
            }
        }
    }

    private void disconnectAfterError(LiveClient client, RuntimeException cause) {
        log.error("client", "Disconnecting a WebSocket client after an unexpected error", cause);
        try {
            client.close(INTERNAL_ERROR, "the gateway failed");
        } catch (RuntimeException e) {
            LOG.debug("Failed to close the WebSocket", e);
        }
    }

    /** Disconnects expired and stalled clients, then sends new state and heartbeats. Called once a second. */
    public void tick() {
        disconnectStalledAndUnauthorized();
        Map<Audience, String> states = new HashMap<>();
        Set<Audience> due = turns.next(accountTopicsByVisitor());
        forEachClient(client -> offerStates(
                client, client.topics(), states, audience -> !audience.isAccount() || due.contains(audience)));
        long time = clock.epochMillis();
        if (time - lastHeartbeatMillis >= HEARTBEAT_MILLIS) {
            lastHeartbeatMillis = time;
            forEachClient(client -> client.heartbeat(time));
        }
    }

    /**
     * The subscribers of a topic who receive the same state.
     *
     * @param hasCredential whether their credential covers the topic's account
     */
    private record Audience(String topic, boolean hasCredential, boolean isConfined) {
        boolean isAccount() {
            return LiveTopic.accountOf(topic) != null;
        }
    }

    private Audience audience(Caller caller, String topic) {
        return new Audience(
                topic, hasCredential(caller, topic), apiContext.access().isConfined(caller));
    }

    private Map<Source, Set<Audience>> accountTopicsByVisitor() {
        Map<Source, Set<Audience>> byVisitor = new HashMap<>();
        forEachClient(client -> {
            if (!client.isTrusted()) {
                Caller caller = client.caller();
                client.topics().stream()
                        .map(topic -> audience(caller, topic))
                        .filter(Audience::isAccount)
                        .forEach(byVisitor.computeIfAbsent(client.visitor(), first -> new HashSet<>())::add);
            }
        });
        return byVisitor;
    }

    private boolean tryTakeFirstState() {
        synchronized (firstStates) {
            return firstStates.tryTake(1, clock.nanoTime());
        }
    }

    /**
     * Offers a client the current state of each topic.
     *
     * @param states the states already built for other clients; missing ones are added
     * @param isDue selects the states to offer to a client that is not trusted
     */
    private void offerStates(
            LiveClient client, Collection<String> topics, Map<Audience, String> states, Predicate<Audience> isDue) {
        Caller caller = client.caller();
        if (!apiContext.isStillValid(caller)) {
            return; // The next tick disconnects it.
        }
        for (String topic : topics) {
            Audience audience = audience(caller, topic);
            if (client.isTrusted() || isDue.test(audience)) {
                client.offerState(topic, states.computeIfAbsent(audience, this::state));
            }
        }
    }

    private boolean hasCredential(Caller caller, String topic) {
        String account = LiveTopic.accountOf(topic);
        try {
            return account != null && apiContext.access().hasCredentialFor(caller, account);
        } catch (PoolException e) { // Comparing two spellings needs a snapshot. Without one, there is no state either.
            return false;
        }
    }

    /** Returns a topic's current state as a message; empty if it has none, or it is unavailable or concealed. */
    private String state(Audience audience) {
        String topic = audience.topic();
        try {
            @Nullable String spelling = LiveTopic.accountOf(topic);
            if (spelling != null) {
                AccessRule access = apiContext.access();
                String account = access.canonicalName(spelling);
                Optional<MinerDetailView> miner = audience.hasCredential()
                        ? views.coin().miner(account)
                        : views.coin()
                                .miner(access.accountToRead(Caller.ANONYMOUS, account))
                                .map(MinerDetailView::withoutSettings);
                return miner.map(view -> audience.isConfined() ? view.withoutPoolFigures() : view)
                        .map(view -> LiveMessage.update(events.lastId(), topic, "miner", view))
                        .orElse("");
            }
            return topic.equals(LiveTopic.POOL) ? LiveMessage.update(events.lastId(), topic, "pool", views.pool()) : "";
        } catch (PoolException e) { // The pool has not started or the store is unavailable; the next tick tries again.
            return "";
        } catch (RuntimeException e) { // This is not the fault of any client, so nobody is disconnected.
            log.error("topic", "Failed to build a live update", e);
            return "";
        }
    }

    private void disconnectStalledAndUnauthorized() {
        AccessRule access = apiContext.access();
        long nowNs = clock.nanoTime();
        long now = clock.epochMillis();
        forEachClient(client -> {
            boolean unauthorized = !access.allows(Permission.POOL_OR_LINK, client.caller(), null);
            if (client.stalledNs(nowNs) > STALL_TIMEOUT_NS) {
                client.close(TRY_AGAIN_LATER, "the client is not reading updates");
            } else if (now >= client.caller().untilMillis()) {
                client.close(POLICY_VIOLATION, "the credential has expired");
            } else if (!apiContext.isStillValid(client.caller())) {
                client.close(POLICY_VIOLATION, "the credential was revoked");
            } else if (unauthorized && nowNs - client.connectedAtNs() > TOKEN_TIMEOUT_NS) {
                client.close(POLICY_VIOLATION, "no token was sent in time");
            }
        });
    }

    /** Disconnects all clients. */
    public void close() {
        forEachClient(client -> client.close(GOING_AWAY, "the gateway is shutting down"));
    }

    /** Handles a client's message, or sends it an error. Runs on worker threads, one message per client at a time. */
    void onMessage(LiveClient client, InetAddress address, String text) {
        try {
            JsonNode message = Json.object(text.getBytes(StandardCharsets.UTF_8));
            if (message.hasNonNull("token")) {
                authenticate(client, address, message.get("token"));
            }
            topics(message, "unsubscribe").forEach(client::unsubscribe);
            subscribe(client, message);
        } catch (ProblemException e) {
            client.respond(LiveMessage.error(String.valueOf(e.getMessage())));
        }
    }

    private void authenticate(LiveClient client, InetAddress address, JsonNode token) {
        try {
            Caller caller = apiContext.authenticate(token.asText(), address);
            List<String> dropped = client.switchCaller(caller, topic -> maySubscribe(caller, topic));
            dropped.forEach(topic -> client.respond(LiveMessage.error(NO_SCOPE)));
        } catch (ProblemException e) {
            client.respond(LiveMessage.error(String.valueOf(e.getMessage())));
        }
    }

    private boolean maySubscribe(Caller caller, String topic) {
        String account = LiveTopic.accountOf(topic);
        return apiContext.access().allows(account == null ? Permission.POOL : Permission.ACCOUNT, caller, account);
    }

    private void subscribe(LiveClient client, JsonNode message) {
        List<String> requested =
                topics(message, "subscribe").stream().distinct().toList();
        Caller caller = client.caller();
        List<String> subscribed = new ArrayList<>();
        for (String topic : requested.subList(0, Math.min(requested.size(), MAX_CHECKED_TOPICS))) {
            if (!LiveTopic.exists(topic)) {
                client.respond(LiveMessage.error("there is no such topic"));
            } else if (!maySubscribe(caller, topic)) {
                client.respond(LiveMessage.error(NO_SCOPE));
            } else if (!client.subscribe(topic)) {
                client.respond(LiveMessage.error(TOO_MANY_TOPICS));
            } else {
                subscribed.add(topic);
            }
        }
        if (requested.size() > MAX_CHECKED_TOPICS) {
            client.respond(LiveMessage.error(TOO_MANY_TOPICS));
        }
        boolean blocks = subscribed.contains(LiveTopic.BLOCKS);
        JsonNode after = message.get("after");
        if (blocks && after != null && after.canConvertToLong() && after.isIntegralNumber()) {
            client.resume(events, after.longValue());
        } else if (blocks) {
            client.follow(events);
        }
        offerStates(client, subscribed, new HashMap<>(), audience -> tryTakeFirstState());
    }

    private static List<String> topics(JsonNode message, String name) {
        JsonNode node = message.path(name);
        if (!node.isMissingNode() && !node.isArray()) {
            throw ApiRequest.badRequest("'" + name + "' must be a list of topics");
        }
        List<String> topics = new ArrayList<>();
        node.forEach(item -> topics.add(item.asText()));
        return topics;
    }
}
