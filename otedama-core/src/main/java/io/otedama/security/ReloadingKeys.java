package io.otedama.security;

import io.otedama.annotation.Internal;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A server-side TLS key manager whose certificate and key can be replaced at any time. Thread-safe.
 *
 * <p>A handshake asks for an alias, then for its chain and its key. Each alias names one chain and key pair, and the
 * previous pair is kept for handshakes in progress, so a chain is never combined with the wrong key.
 */
@Internal
public final class ReloadingKeys extends X509ExtendedKeyManager {
    private volatile Generation newest;

    public ReloadingKeys(TlsMaterial initial) {
        newest = new Generation(0, initial, null);
    }

    private record Generation(
            long number, TlsMaterial material, @Nullable Generation previous) {
        String alias() {
            return Long.toString(number);
        }
    }

    /** Replaces the certificate and key for subsequent connections. */
    public synchronized void replace(TlsMaterial next) {
        Generation current = newest;
        newest = new Generation(current.number() + 1, next, new Generation(current.number(), current.material(), null));
    }

    /** Returns the certificate and key that new connections use. */
    public TlsMaterial material() {
        return newest.material();
    }

    private @Nullable TlsMaterial findByAlias(@Nullable String alias) {
        for (Generation generation = newest; generation != null; generation = generation.previous()) {
            if (generation.alias().equals(alias)) {
                return generation.material();
            }
        }
        return null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        Generation current = newest;
        return current.material().key().getAlgorithm().equals(keyType) ? current.alias() : null;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = chooseEngineServerAlias(keyType, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
        TlsMaterial material = findByAlias(alias);
        return material == null ? null : material.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
        TlsMaterial material = findByAlias(alias);
        return material == null ? null : material.key();
    }

    // ---- client mode is not supported

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }

    @Override
    public String toString() {
        return newest.material().toString();
    }
}
