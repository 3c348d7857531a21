package io.otedama.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.PoolException;
import io.otedama.gateway.auth.ApiKeys.CreatedKey;
import io.otedama.gateway.auth.Tokens.IssuedToken;
import io.otedama.internal.Directories;
import io.otedama.registry.CredentialBook;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SharedCredentials;
import io.otedama.spi.SharedCredentials.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts with their own key files take turns on one journal. */
class ClusterCredentialsTest {
    private static final Set<Scope> ADMIN = Set.of(Scope.ADMIN_WRITE);

    private final CredentialBook book = new CredentialBook();
    private boolean isJournalDown;

    @TempDir
    private Path directory;

    /** Opens a host whose pool is still starting. */
    private Authenticator open(String host) throws IOException {
        return new Authenticator(Files.createDirectories(directory.resolve(host)), PoolClock.system(), "pool");
    }

    private Authenticator open(String host, Role role) throws IOException {
        Authenticator authenticator = open(host);
        authenticator.shareThrough(() -> Optional.of(new SharedCredentials() {
            @Override
            public Role role() {
                return role;
            }

            @Override
            public Map<String, Entry> entries() {
                return book.entries();
            }

            @Override
            public void write(List<Entry> entries) {
                if (isJournalDown && !entries.isEmpty()) {
                    throw new PoolException("no quorum");
                }
                entries.forEach(entry -> book.apply(CredentialRecord.of(0, entry)));
            }
        }));
        authenticator.sync();
        return authenticator;
    }

    private static CreatedKey key(Authenticator host, String maker) {
        return host.keys().create("key", ADMIN, null, null, maker);
    }

    private static IssuedToken token(Authenticator host, CreatedKey maker) {
        return host.tokens().issue(ADMIN, null, Duration.ofDays(1), maker.id());
    }

    private static boolean accepts(Authenticator host, String credential) {
        try {
            return !host.verify(credential).isAnonymous();
        } catch (InvalidCredentialException e) {
            return false;
        }
    }

    @Test
    void whatEachHostHadBeforeTheUpgradeIsSharedWithoutSecrets() throws IOException {
        CreatedKey ofA = key(open("a", Role.ALONE), null);
        CreatedKey ofB = key(open("b", Role.ALONE), null);
        IssuedToken token = token(open("b", Role.ALONE), ofB);
        assertThat(book.entries()).isEmpty();

        open("a", Role.LEADER);
        open("b", Role.LEADER);
        Authenticator separateGateway = new Authenticator(null, PoolClock.system(), "pool");
        separateGateway.importCredentials(open("c", Role.LEADER).published());

        for (Authenticator host : List.of(open("a", Role.FOLLOWER), open("b"), open("c"), separateGateway)) {
            assertThat(List.of(ofA.key(), ofB.key(), token.token())).allMatch(credential -> accepts(host, credential));
        }
        assertThat(book.entries().toString()).doesNotContain(ofA.key().substring(20), token.token(), "\"d\\\"");
    }

    @Test
    void aListOfContactsIsNeitherImportedNorRevoked() throws IOException {
        var contacts = new SharedCredentials.Entry(SharedCredentials.CONTACTS_PREFIX + "alice", "1 id", Long.MAX_VALUE);
        book.apply(CredentialRecord.of(0, contacts));

        assertThat(open("a", Role.LEADER).keys().list()).isEmpty();
        Authenticator standalone = open("b", Role.ALONE);
        assertThat(accepts(standalone, key(standalone, null).key())).isTrue();
        assertThat(book.entries().values()).containsExactly(contacts);
    }

    @Test
    void anOldFileRevivesNothingAndKeepsARotatedKey() throws IOException {
        CreatedKey first = key(open("a"), null);
        CreatedKey successor = key(open("a"), first.id());
        Files.copy(
                directory.resolve("a/gateway-keys.json"),
                Files.createDirectory(directory.resolve("b")).resolve("gateway-keys.json"));
        CreatedKey childOnB = key(open("b"), first.id());
        IssuedToken tokenOnB = token(open("b"), successor);

        Authenticator a = open("a", Role.LEADER);
        a.keys().delete(first.id(), successor.id());
        a.tokens().revoke(tokenOnB.id());

        Authenticator b = open("b", Role.LEADER);
        assertThat(List.of(first.key(), childOnB.key(), tokenOnB.token()))
                .noneMatch(credential -> accepts(b, credential));
        assertThat(accepts(b, successor.key())).isTrue();
    }

    @Test
    void onlyAJournaledRevocationIsAcknowledged() throws IOException {
        Authenticator leader = open("a", Role.LEADER);
        CreatedKey shared = key(leader, key(leader, null).id());
        CreatedKey own = key(open("b"), null);
        isJournalDown = true;

        for (Authenticator host : List.of(leader, open("b", Role.FOLLOWER), open("b"))) {
            assertThatThrownBy(() -> host.keys().delete(shared.id(), "")).isInstanceOf(PoolException.class);
            assertThatThrownBy(() -> host.tokens().revoke("unknown")).isInstanceOf(PoolException.class);
            assertThatThrownBy(() -> key(host, shared.id())).isInstanceOf(PoolException.class);
        }
        assertThat(open("b", Role.FOLLOWER).keys().delete(own.id(), "")).containsExactly(own.id());
    }

    @Test
    void leaderThatLosesItsDirectoryRevokesNothingElsewhere() throws IOException {
        CreatedKey shared = key(open("a"), null);
        Authenticator leader = open("a", Role.LEADER);

        Directories.delete(directory.resolve("a"));
        assertThatThrownBy(() -> key(leader, null)).hasMessageContaining("was deleted");
        leader.sync();

        assertThat(accepts(open("b", Role.LEADER), shared.key())).isTrue();
    }

    @Test
    void deletingTheKeyFileRevokesOlderKeysEverywhereOnceThatHostLeads() throws IOException {
        CreatedKey lost = key(open("a"), null);
        open("a", Role.LEADER);
        open("b"); // A first start that fails is no deletion.
        assertThat(accepts(open("b", Role.LEADER), lost.key())).isTrue();

        Files.delete(directory.resolve("a/gateway-keys.json"));
        Authenticator follower = open("a", Role.FOLLOWER);
        CreatedKey fresh = key(follower, null);
        assertThat(accepts(follower, lost.key())).isFalse();
        open("a", Role.LEADER);

        assertThat(open("b", Role.LEADER).keys().list()).extracting(ApiKey::id).containsExactly(fresh.id());
    }
}
