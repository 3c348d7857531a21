package io.otedama.pool.settings;

import io.otedama.internal.HostPorts;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Section;
import io.otedama.pool.signer.WalletKey;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code wallet: signer://HOST:PORT} and its {@code walletKey}. No message repeats the URL, which may hold a password. */
final class SignerUrl {
    static final String KEY_FILE = "walletKey";
    static final String HOLDS_PASSPHRASE = "has no effect with a signer, which unlocks the wallet itself";
    static final String MOVE_PASSPHRASE = "Set walletPassphrase in signer.yaml, and keep it off this host";

    private static final String FORM = "signer://HOST:PORT";
    private static final Pattern SCHEME = Pattern.compile("(?i)\\h*signer://");
    private static final Pattern URL =
            Pattern.compile(SCHEME.pattern() + "(?<host>[\\w.-]+|\\[[0-9a-f:.]+]):(?<port>[0-9]+)/?\\h*");

    private SignerUrl() {}

    /** Returns whether a wallet's URL has the signer's scheme. */
    static boolean isSigner(@Nullable String url) {
        return url != null && SCHEME.matcher(bare(url)).lookingAt();
    }

    private static String bare(String url) {
        return EnvironmentText.unquoted(url.strip());
    }

    /** Records a problem if a coin that has no signer has a key for one. */
    static void rejectKey(Section coin) {
        coin.rejectWithout("a signer", "Set wallet to " + FORM + ", or remove it", KEY_FILE);
    }

    /**
     * Returns the endpoint of a coin's signer; null after recording a problem.
     *
     * @param urlKey the setting or option that has the URL
     */
    static @Nullable NodeEndpoint endpoint(Section coin, String urlKey, String url) {
        coin.require(KEY_FILE, "Name a copy of wallet.key from the signer's data directory");
        Path file = coin.inputFile(KEY_FILE);
        WalletKey key = file == null ? null : coin.attempt(KEY_FILE, () -> WalletKey.read(file));
        Matcher parts = URL.matcher(bare(url));
        int port = parts.matches() ? HostPorts.port(parts.group("port")) : -1;
        if (!HostPorts.isPort(port)) {
            coin.problems()
                    .add(
                            urlKey,
                            "is not " + FORM,
                            "Write the signer's listen address without a user, password or path, such as signer://10.0.0.9:3360");
            return null;
        }
        return key == null
                ? null
                : coin.problems()
                        .attempt(
                                ignored -> urlKey,
                                () -> NodeEndpoint.signer(HostPorts.host(parts.group("host")), port, key.tls()));
    }
}
