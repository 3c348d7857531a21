package io.otedama.p2p.dht;

import io.otedama.p2p.link.Contact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One iterative Kademlia lookup: it queries the pools closest to the target ID, which return closer ones, until the
 * closest have responded. It follows disjoint paths to resist malicious pools.
 *
 * <p>The lookup has three paths, each of which repeatedly queries the closest pools that it knows. A pool is queried
 * on only one path, and the pools that it returns are added to that path alone. A malicious pool can therefore
 * mislead only one path.
 */
final class Lookup {
    static final int PATHS = 3;

    /** The number of pools that must respond on each path. All paths together cover slightly more than one bucket. */
    static final int RESPONSES_PER_PATH = 8;

    /** The maximum number of requests in flight on each path. */
    static final int MAX_IN_FLIGHT_PER_PATH = 2;

    /** The maximum number of requests per lookup, whatever the responses contain. */
    static final int MAX_REQUESTS = 128;

    /** The maximum number of candidates on each path. */
    private static final int MAX_CANDIDATES = 64;

    /** A pool that the lookup may query. */
    static final class Candidate {
        final Contact contact;
        private final NodeId id;
        private final @Nullable AddressRecord record;

        /** The length of the chain of requests that leads to this pool, including the request to the pool itself. */
        final int hop;

        private final Path path;
        private boolean queried;
        private boolean responded;

        private Candidate(Contact contact, @Nullable AddressRecord record, int hop, Path path) {
            this.contact = contact;
            this.id = record == null ? NodeId.of(contact.key()) : record.id();
            this.record = record;
            this.hop = hop;
            this.path = path;
        }
    }

    private static final class Path {
        private final List<Candidate> candidates = new ArrayList<>();
        private int inFlight;
        private boolean used;
    }

    final NodeId target;
    private final Comparator<Candidate> order;
    private final List<Path> paths = Stream.generate(Path::new).limit(PATHS).toList();
    private final Set<Contact> claimed = new HashSet<>();
    private int requestCount;

    Lookup(NodeId target) {
        this.target = target;
        this.order = Comparator.comparing(candidate -> candidate.id, target.byDistance());
    }

    int requestCount() {
        return requestCount;
    }

    /**
     * Starts the lookup. All peer pools are queried at once, because they are few and already connected, and any of
     * them may know the target.
     *
     * @return the pools to query now
     */
    List<Candidate> start(List<Contact> members, List<AddressRecord> nearest) {
        List<Candidate> toQuery = new ArrayList<>();
        int next = 0;
        for (Contact member : members) {
            Candidate candidate = new Candidate(member, null, 1, paths.get(next++ % PATHS));
            candidate.path.candidates.add(candidate);
            claimed.add(member);
            toQuery.add(markQueried(candidate));
        }
        paths.forEach(path -> path.candidates.sort(order));
        for (AddressRecord record : nearest) {
            add(record, 1, paths.get(next++ % PATHS));
        }
        toQuery.addAll(next());
        return toQuery;
    }

    private Candidate markQueried(Candidate candidate) {
        candidate.queried = true;
        candidate.path.inFlight++;
        candidate.path.used = true;
        requestCount++;
        return candidate;
    }

    private void add(AddressRecord record, int hop, Path path) {
        if (claimed.contains(record.contact())) {
            return;
        }
        Candidate candidate = new Candidate(record.contact(), record, hop, path);
        int index = Collections.binarySearch(path.candidates, candidate, order);
        if (index >= 0 && path.candidates.get(index).contact.equals(candidate.contact)) {
            return;
        }
        index = index < 0 ? -index - 1 : index;
        path.candidates.add(index, candidate);
        if (path.candidates.size() > MAX_CANDIDATES) {
            path.candidates.remove(path.candidates.size() - 1);
        }
    }

    /**
     * Handles a response and the pools that it returned, which are also shared with paths that have not queried anyone
     * yet. Returns the pools to query now.
     */
    List<Candidate> onResponse(Candidate responder, List<AddressRecord> returned) {
        responder.responded = true;
        responder.path.inFlight--;
        List<Path> receivingPaths = new ArrayList<>(List.of(responder.path));
        paths.stream().filter(path -> !path.used).forEach(receivingPaths::add);
        int next = 0;
        for (AddressRecord record : returned) {
            add(record, responder.hop + 1, receivingPaths.get(next++ % receivingPaths.size()));
        }
        return next();
    }

    /** Handles a timeout and returns the pools to query now. */
    List<Candidate> onTimeout(Candidate candidate) {
        candidate.path.inFlight--;
        candidate.path.candidates.remove(candidate);
        return next();
    }

    /** Returns the pools to query now; empty while responses are pending or when the lookup is finished. */
    private List<Candidate> next() {
        List<Candidate> toQuery = new ArrayList<>();
        for (Path path : paths) {
            for (Candidate next = next(path); next != null; next = next(path)) {
                toQuery.add(markQueried(next));
            }
        }
        return toQuery;
    }

    private @Nullable Candidate next(Path path) {
        int responses = 0;
        for (int i = 0; i < path.candidates.size() && responses < RESPONSES_PER_PATH; i++) {
            Candidate candidate = path.candidates.get(i);
            if (candidate.responded) {
                responses++;
            } else if (!candidate.queried) {
                if (path.inFlight >= MAX_IN_FLIGHT_PER_PATH || requestCount >= MAX_REQUESTS) {
                    return null;
                }
                if (claimed.add(candidate.contact)
                        && (candidate.record == null || candidate.record.proof().hasValidSignature())) {
                    return candidate;
                }
                path.candidates.remove(i--); // Another path has already queried this pool, or its record is forged.
            }
        }
        return null;
    }

    boolean isFinished() {
        return paths.stream().allMatch(path -> path.inFlight == 0);
    }
}
