package io.otedama.pool.settings;

import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.noise.AuthorityKeyFile;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The Stratum V2 settings: the address, the authority key and the batching of acknowledgements.
 *
 * @param listen the address to listen on; it equals the Stratum V1 address if both protocols share a port
 * @param keyFile created if it does not exist; null to generate a new key at each start
 * @param acknowledgedShares accepted shares per acknowledgement; 1 acknowledges each share immediately
 * @param jobDeclaration whether miners may declare their own jobs
 */
public record Sv2Port(
        InetSocketAddress listen, @Nullable Path keyFile, int acknowledgedShares, boolean jobDeclaration) {
    /** The largest batch allowed. A larger one would keep a miner waiting for its first rejects. */
    static final int MAX_ACKNOWLEDGED_SHARES = 10_000;

    public static final String KEY_FILE = "sv2-authority.key";

    private static final Log LOG = Log.of(Sv2Port.class);

    public Sv2Port withListen(InetSocketAddress address) {
        return new Sv2Port(address, keyFile, acknowledgedShares, jobDeclaration);
    }

    /**
     * Returns whether Stratum V2 can run on this system. Logs a warning and returns false where the elliptic curve's
     * native library is unavailable, that is, on systems other than Linux.
     */
    public static boolean isSupported() {
        try {
            AuthorityKeyPair.generate(new SecureRandom()).destroy();
            return true;
        } catch (PoolException e) {
            LOG.warn("Stratum V2 is unavailable on this system; serving Stratum V1 only: {}", e.getMessage());
            return false;
        }
    }

    /**
     * Returns the Stratum V2 configuration, loading or creating the authority key.
     *
     * @param v1 the Stratum V1 listen address
     * @throws io.otedama.error.ConfigurationException if the key file cannot be used
     */
    public Sv2Config open(InetSocketAddress v1) {
        Sv2Settings defaults = Sv2Settings.defaults();
        Duration wait = acknowledgedShares == 1 ? Duration.ZERO : defaults.acknowledgeWait();
        Sv2Config config = Sv2Config.of(authority())
                .withSettings(
                        defaults.withAcknowledgements(acknowledgedShares, wait).withJobDeclaration(jobDeclaration));
        // With equal addresses, both protocols share one port.
        return listen.equals(v1) ? config : config.withListen(listen);
    }

    private AuthorityKeyPair authority() {
        SecureRandom random = new SecureRandom();
        if (keyFile == null) {
            LOG.info("The Stratum V2 authority key changes at every start. Set authorityKey or data to keep it");
            return AuthorityKeyPair.generate(random);
        }
        return new AuthorityKeyFile(keyFile).loadOrCreate(random);
    }
}
