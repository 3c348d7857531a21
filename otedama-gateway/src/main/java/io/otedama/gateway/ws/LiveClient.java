package io.otedama.gateway.ws;

import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.view.EventRing;
import io.otedama.gateway.view.EventView;
import io.otedama.security.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** One WebSocket client: its subscriptions and the messages queued for it. Thread-safe. */
final class LiveClient {
    /** The maximum number of subscriptions per client. */
    static final int MAX_TOPICS = 16;

    /** The maximum number of queued events; beyond it the oldest is dropped. */
    static final int MAX_QUEUED_EVENTS = 64;

    private final LiveSocket socket;
    private final Source visitor;
    private final long connectedAtNs;
    private final BiPredicate<Caller, String> maySeeName;

    /** The subscribed topics, each with the state last offered for it; empty if none has been offered yet. */
    private final Map<String, String> topics = new LinkedHashMap<>();

    private final Map<String, String> pendingStates = new LinkedHashMap<>();
    private final Deque<EventView> pendingEvents = new ArrayDeque<>();
    private final Map<String, Long> droppedByTopic = new HashMap<>();
    private Caller caller = Caller.ANONYMOUS;
    private long lastEventId;
    private long fullSinceNs;
    private boolean full;

    /**
     * @param connectedAtNs when the client connected
     * @param maySeeName whether an event may name a worker of this account. It is evaluated when the event is sent,
     *     because the credential can change while the event is queued
     */
    LiveClient(LiveSocket socket, Source visitor, long connectedAtNs, BiPredicate<Caller, String> maySeeName) {
        this.maySeeName = maySeeName;
        this.socket = socket;
        this.visitor = visitor;
        this.connectedAtNs = connectedAtNs;
    }

    Source visitor() {
        return visitor;
    }

    /** Returns whether the client has a key or token. Watcher links are handed to every customer, so they do not count. */
    synchronized boolean isTrusted() {
        return !caller.isAnonymous() && !Watchers.isWatcher(caller);
    }

    long connectedAtNs() {
        return connectedAtNs;
    }

    synchronized Caller caller() {
        return caller;
    }

    /**
     * Switches to another credential, dropping the subscriptions and queued messages that it does not allow.
     *
     * @param maySubscribe the topics that the new credential allows
     * @return the dropped topics
     */
    synchronized List<String> switchCaller(Caller newCaller, Predicate<String> maySubscribe) {

        caller = newCaller;
        List<String> dropped =
                topics.keySet().stream().filter(maySubscribe.negate()).toList();
        dropped.forEach(this::unsubscribe);

        return dropped;
    }

    synchronized Set<String> topics() {
        return Set.copyOf(topics.keySet());
    }

    /** Subscribes to a topic. Returns false if the client already has the maximum number of subscriptions. */
    synchronized boolean subscribe(String topic) {
        if (!topics.containsKey(topic) && topics.size() >= MAX_TOPICS) {
            return false;
        }
        var unused = keepState(topic, "");
        return true;
    }

    /** Returns false if the topic had the same state. A queued state is the same string, so it is not charged again. */
    private boolean keepState(String topic, String text) {
        String previous = Objects.requireNonNullElse(topics.put(topic, text), "");
        if (text.length() != previous.length()) {
            socket.charge((long) text.length() - previous.length());
        }
        return !text.equals(previous);
    }

    /** Starts delivery with the next event, without replaying earlier ones. */
    synchronized void follow(EventRing ring) {
        lastEventId = Math.max(lastEventId, ring.lastId());
    }

    /** Replays the events that the client missed after the given ID, then continues with new ones. */
    synchronized void resume(EventRing ring, long after) {
        EventRing.Tail tail = ring.after(after);
        lastEventId = 0; // Every event in the tail is new to the client, regardless of the ID that it sent.
        tail.events().forEach(this::onEvent);
        lastEventId = tail.lastId();
        respond(LiveMessage.resumed(after, tail.lost()));
    }

    synchronized void unsubscribe(String topic) {
        var unused = keepState(topic, "");
        topics.remove(topic);
        pendingStates.remove(topic);
        droppedByTopic.remove(topic);
        if (topic.equals(LiveTopic.BLOCKS)) {
            pendingEvents.clear();
        }
    }

    /**
     * Sends the newest state of a topic, or queues it until the client reads, replacing any older queued state.
     * Unchanged and empty states are not sent.
     */
    synchronized void offerState(String topic, String text) {
        if (text.isEmpty() || !topics.containsKey(topic) || !keepState(topic, text)) {
            return;
        }
        if (canSendNow()) {
            socket.send(text);
        } else if (pendingStates.put(topic, text) != null) {
            droppedByTopic.merge(topic, 1L, Long::sum);
        }
    }

    /** Sends or queues a block event, in order. If the queue is full, the oldest event is dropped. */
    synchronized void onEvent(EventView event) {
        if (!topics.containsKey(LiveTopic.BLOCKS) || event.id() <= lastEventId) {
            return;
        }
        lastEventId = event.id();
        if (!event.isBlockEvent()) {
            return;
        }
        if (canSendNow()) {
            send(event);
            return;
        }
        if (pendingEvents.size() == MAX_QUEUED_EVENTS) {
            pendingEvents.removeFirst();
            droppedByTopic.merge(LiveTopic.BLOCKS, 1L, Long::sum);
        }
        pendingEvents.addLast(event);
    }

    private void send(EventView event) {
        socket.send(LiveMessage.event(maySeeName.test(caller, event.account()) ? event : event.withoutNames()));
    }

    private boolean canSendNow() {
        return pendingStates.isEmpty() && pendingEvents.isEmpty() && droppedByTopic.isEmpty() && !socket.isFull();
    }

    /**
     * Flushes what fits now that the socket is writable: first the counts of dropped messages, then the queued events
     * and states.
     */
    synchronized void onWritable() {
        for (Iterator<Map.Entry<String, Long>> i = droppedByTopic.entrySet().iterator();
                i.hasNext() && !socket.isFull(); ) {
            Map.Entry<String, Long> entry = i.next();
            socket.send(LiveMessage.lagged(entry.getKey(), entry.getValue()));
            i.remove();
        }
        while (!pendingEvents.isEmpty() && !socket.isFull()) {
            send(pendingEvents.removeFirst());
        }
        for (Iterator<String> i = pendingStates.values().iterator(); i.hasNext() && !socket.isFull(); ) {
            socket.send(i.next());
            i.remove();
        }
    }

    /** Sends a response to a client's message. A client that does not read its responses is disconnected. */
    synchronized void respond(String text) {
        if (socket.isFull()) {
            socket.close(LiveHub.TRY_AGAIN_LATER, "the client is not reading responses");
        } else {
            socket.send(text);
        }
    }

    /** Sends a heartbeat, unless the client is not keeping up. */
    synchronized void heartbeat(long epochMillis) {
        if (canSendNow()) {
            socket.send(LiveMessage.heartbeat(epochMillis));
        }
    }

    /**
     * Returns how long the client has not been reading, in nanoseconds. If it is reading, flushes the queues and
     * returns 0.
     */
    synchronized long stalledNs(long nowNs) {
        if (!socket.isFull()) {
            full = false;
            onWritable();
            return 0;
        }
        if (!full) {
            full = true;
            fullSinceNs = nowNs;
        }
        return nowNs - fullSinceNs;
    }

    void close(int code, String reason) {
        socket.close(code, reason);
    }
}
