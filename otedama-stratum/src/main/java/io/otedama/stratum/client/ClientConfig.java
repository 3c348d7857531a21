package io.otedama.stratum.client;

import io.otedama.chain.Difficulty;
import io.otedama.internal.Calls;
import java.net.SocketAddress;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Settings of one client, with their defaults. {@link StratumClientBuilder} fills them in; each client has a copy that never changes. */
final class ClientConfig implements Cloneable {
    /** The TLS context, or null for an unencrypted connection. */
    @Nullable
    SSLContext tls;

    @Nullable
    SocketAddress localAddress;

    String user = "";
    String password = "x";
    String userAgent = "otedama/0.1";

    /** The version rolling mask to request; 0 disables version rolling. */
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
