package io.otedama.gateway.auth;

import io.otedama.error.PoolException;
import io.otedama.gateway.auth.CredentialStore.Entry;
import io.otedama.internal.Calls;
import io.otedama.spi.SharedCredentials;
import io.otedama.spi.SharedCredentials.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a host's {@link CredentialStore} to the credentials in a cluster's journal.
 *
 * <p>Every node merges the journal into its own file, and a leader also adds to the journal what only its file has. A
 * revocation in the journal is final, so the order in which nodes lead does not matter, and an old file revives nothing. Each
 * node signs tokens with its own key, whose public half is shared with the token.
 *
 * <p>The store's lock guards every method except {@link #isTakeoverPending}.
 */
final class ClusterCredentials {
    private final Supplier<Optional<SharedCredentials>> source;
    private final String signer;
    private @Nullable Map<String, SharedCredentials.Entry> merged;
    private volatile boolean hasTakenOver;

    /** @param signer the public key of this host's tokens, as a JWK */
    ClusterCredentials(Supplier<Optional<SharedCredentials>> source, String signer) {
        this.source = source;
        this.signer = signer;
    }

    /** Returns false for every role while the pool is starting. */
    boolean is(Role role) {
        return source.get().filter(shared -> shared.role() == role).isPresent();
    }

    /** Returns whether this host leads, but has yet to learn of its predecessors' revocations. */
    boolean isTakeoverPending() {
        return !hasTakenOver && is(Role.LEADER);
    }

    private Map<String, SharedCredentials.Entry> journal() {
        return source.get().map(SharedCredentials::entries).orElse(Map.of());
    }

    boolean isRevoked(String id) {
        SharedCredentials.Entry entry = journal().get(id);
        return entry != null && entry.isRevoked();
    }

    /**
     * Applies the journal to this host's credentials, without I/O.
     *
     * @param resetAt when the operator invalidated all credentials; null if the journal knows of that
     * @return whether they changed
     */
    boolean mergeInto(Map<String, Entry> local, @Nullable Long resetAt, long nowMillis) {
        SharedCredentials shared = source.get().orElse(null);
        if (shared == null) {
            return false;
        }
        Map<String, SharedCredentials.Entry> journal = shared.entries();
        if (journal.equals(merged)) {
            return false;
        }
        Map<String, Entry> before = new HashMap<>(local);
        Map<String, Entry> next = new HashMap<>(before);
        if (shared.role() != Role.FOLLOWER) { // A follower's journal may be behind its file.
            next.replaceAll((id, entry) -> entry.withShared(journal.containsKey(id)));
        }
        Set<String> revoked = new HashSet<>();
        journal.forEach((id, stored) -> {
            Entry own = before.get(id);
            if (stored.isRevoked()) {
                revoked.add(id);
            } else if (isValid(stored, nowMillis)
                    && (own == null || merged == null || !stored.equals(merged.get(id)))) {
                Entry entry = decode(stored);
                next.put(
                        id,
                        own == null
                                ? entry
                                : entry.withKey(own.key().withMaker(entry.key().maker())));
                if (own == null && resetAt != null && entry.key().createdAt() <= resetAt) {
                    revoked.add(id);
                }
            }
        });
        next.keySet().removeAll(CredentialStore.withDescendants(revoked, next.values()));
        local.keySet().retainAll(next.keySet());
        local.putAll(next);
        merged = journal;
        hasTakenOver = shared.role() == Role.LEADER;
        return !next.equals(before);
    }

    /** On a leader, makes the journal equal to this host's credentials. Call after {@link #mergeInto}. */
    void publish(Map<String, Entry> local, long nowMillis) {
        if (!hasTakenOver || merged == null) {
            return;
        }
        List<SharedCredentials.Entry> changes = new ArrayList<>();
        local.values().stream()
                .filter(entry -> !entry.shared() && entry.key().isValidAt(nowMillis))
                .forEach(entry -> changes.add(encode(entry)));
        merged.values().stream()
                .filter(stored -> isValid(stored, nowMillis) && !local.containsKey(stored.id()))
                .forEach(stored -> changes.add(SharedCredentials.Entry.revoked(stored.id(), stored.untilMillis())));
        write(changes);
    }

    private static boolean isValid(SharedCredentials.Entry stored, long nowMillis) {
        return !stored.listsContacts() && !stored.isRevoked() && stored.untilMillis() > nowMillis;
    }

    /** @throws PoolException if this host shares its credentials, but cannot write to the journal */
    void requireWritable(Collection<Entry> local) {
        if (!is(Role.LEADER)
                && (!journal().values().stream().allMatch(SharedCredentials.Entry::listsContacts)
                        || local.stream().anyMatch(Entry::shared))) {
            throw new PoolException(
                    "Nothing was changed, because the cluster shares its keys and tokens. Send this request to the leader, once its pool has started");
        }
    }

    /** On a leader, journals a new or changed credential. */
    void put(Entry entry) {
        write(List.of(encode(entry)));
    }

    /** On a leader, journals a revocation. It extends to all that was created with the credential. */
    void revoke(String id, long untilMillis) {
        write(List.of(SharedCredentials.Entry.revoked(id, untilMillis)));
    }

    private void write(List<SharedCredentials.Entry> changes) {
        source.get().filter(shared -> shared.role() == Role.LEADER).ifPresent(shared -> shared.write(changes));
    }

    private SharedCredentials.Entry encode(Entry entry) {
        Entry shared = new Entry(
                entry.key(), entry.hash(), entry.isToken() && entry.signer() == null ? signer : entry.signer(), true);
        return new SharedCredentials.Entry(
                entry.key().id(),
                Calls.withoutCheckedException(
                        () -> CredentialStore.JSON.writeValueAsString(shared), "Failed to serialize an API key"),
                entry.key().untilMillis());
    }

    private static Entry decode(SharedCredentials.Entry stored) {
        return Calls.withoutCheckedException(
                () -> CredentialStore.JSON.readValue(stored.content(), Entry.class),
                "Failed to parse an API key in the journal");
    }
}
