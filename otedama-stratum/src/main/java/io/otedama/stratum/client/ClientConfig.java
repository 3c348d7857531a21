package io.otedama.stratum.client;

import io.otedama.chain.Difficulty;
import io.otedama.internal.Calls;
import java.net.SocketAddress;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Settings of one client, with their defaults. {@link StratumClientBuilder} fills them in; each client has a copy that never changes. */
final class ClientConfig implements Cloneable {
    /** Encrypts the connection; null: it is not encrypted. */
    @Nullable
    SSLContext tls;

    @Nullable
    SocketAddress localAddress;

    String user = "";
    String password = "x";
    String userAgent = "otedama/0.1";

    /** Bits of the version the client would like to roll; 0: does not ask. */
    int versionMask;

    boolean extranonceSubscription;

    @Nullable
    Difficulty suggestedDifficulty;

    @Nullable
    Difficulty minimumDifficulty;

    boolean pipelinedHandshake;
    long shareMultiplier = 1;
    int maxLineBytes = 64 * 1024;
    int maxOutstanding = 256;
    ReconnectPolicy reconnect = ReconnectPolicy.DEFAULT;
    ClientTimeouts timeouts = ClientTimeouts.DEFAULT;

    ClientConfig copy() {
        return Calls.withoutCheckedException(() -> (ClientConfig) clone(), "cannot happen: the class is Cloneable");
    }
}
