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
    static final int PATH_POOLS = 8;

    /** The maximum number of requests in flight on each path. */
    static final int PATH_QUESTIONS = 2;

    /** The maximum number of requests per lookup, whatever the responses contain. */
    static final int MAX_QUESTIONS = 128;

    /** The maximum number of candidates on each path. */
    private static final int MAX_WAITING = 64;

    /** A pool that the lookup may query. */
    static final class Candidate {
        final Contact contact;
        private final NodeId id;
        private final @Nullable AddressRecord record;

        /** The length of the chain of requests that leads to this pool, including the request to the pool itself. */
        final int hop;

        private final Path path;
        private boolean asked;
        private boolean answered;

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
        private int underWay;
        private boolean used;
    }

    final NodeId target;
    private final Comparator<Candidate> order;
    private final List<Path> paths = Stream.generate(Path::new).limit(PATHS).toList();
    private final Set<Contact> taken = new HashSet<>();
    private int questions;

    Lookup(NodeId target) {
        this.target = target;
        this.order = Comparator.comparing(candidate -> candidate.id, target.byDistance());
    }

    int questions() {
        return questions;
    }

    /**
     * Starts the lookup. All peer pools are queried at once, because they are few and already connected, and any of
     * them may know the target.
     *
     * @return the pools to query now
     */
    List<Candidate> begin(List<Contact> members, List<AddressRecord> nearest) {
        List<Candidate> now = new ArrayList<>();
        int next = 0;
        for (Contact member : members) {
            Candidate candidate = new Candidate(member, null, 1, paths.get(next++ % PATHS));
            candidate.path.candidates.add(candidate);
            taken.add(member);
            now.add(ask(candidate));
        }
        paths.forEach(path -> path.candidates.sort(order));
        for (AddressRecord record : nearest) {
            add(record, 1, paths.get(next++ % PATHS));
        }
        now.addAll(next());
        return now;
    }

    private Candidate ask(Candidate candidate) {
        candidate.asked = true;
        candidate.path.underWay++;
        candidate.path.used = true;
        questions++;
        return candidate;
    }

    private void add(AddressRecord record, int hop, Path path) {
        if (taken.contains(record.contact())) {
            return;
        }
        Candidate fresh = new Candidate(record.contact(), record, hop, path);
        int place = Collections.binarySearch(path.candidates, fresh, order);
        if (place >= 0 && path.candidates.get(place).contact.equals(fresh.contact)) {
            return;
        }
        place = place < 0 ? -place - 1 : place;
        path.candidates.add(place, fresh);
        if (path.candidates.size() > MAX_WAITING) {
            path.candidates.remove(path.candidates.size() - 1);
        }
    }

    /**
     * Handles a response and the pools that it returned, which are also shared with paths that have not queried anyone
     * yet. Returns the pools to query now.
     */
    List<Candidate> answered(Candidate by, List<AddressRecord> named) {
        by.answered = true;
        by.path.underWay--;
        List<Path> open = new ArrayList<>(List.of(by.path));
        paths.stream().filter(path -> !path.used).forEach(open::add);
        int next = 0;
        for (AddressRecord record : named) {
            add(record, by.hop + 1, open.get(next++ % open.size()));
        }
        return next();
    }

    /** Handles a timeout and returns the pools to query now. */
    List<Candidate> silent(Candidate by) {
        by.path.underWay--;
        by.path.candidates.remove(by);
        return next();
    }

    /** Returns the pools to query now; empty while responses are pending or when the lookup is finished. */
    private List<Candidate> next() {
        List<Candidate> now = new ArrayList<>();
        for (Path path : paths) {
            for (Candidate next = next(path); next != null; next = next(path)) {
                now.add(ask(next));
            }
        }
        return now;
    }

    private @Nullable Candidate next(Path path) {
        int answers = 0;
        for (int i = 0; i < path.candidates.size() && answers < PATH_POOLS; i++) {
            Candidate candidate = path.candidates.get(i);
            if (candidate.answered) {
                answers++;
            } else if (!candidate.asked) {
                if (path.underWay >= PATH_QUESTIONS || questions >= MAX_QUESTIONS) {
                    return null;
                }
                if (taken.add(candidate.contact)
                        && (candidate.record == null || candidate.record.proof().isSigned())) {
                    return candidate;
                }
                path.candidates.remove(i--); // Another path has already queried this pool, or its record is forged.
            }
        }
        return null;
    }

    boolean isOver() {
        return paths.stream().allMatch(path -> path.underWay == 0);
    }
}
