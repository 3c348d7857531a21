package io.otedama.stratum.v2;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.Sha256;
import io.otedama.memory.Client;
import io.otedama.spi.PoolClock;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies the mining job tokens that entitle a miner to custom jobs. Tokens are self-authenticating, so no
 * state is kept for each. Thread-safe.
 *
 * <p>A token has 32 bytes: the number of the connection that it was issued to (4 bytes), a serial number (4 bytes), the expiry time in Unix milliseconds (8 bytes), and the first 16
 * bytes of the HMAC-SHA256 of those fields. The HMAC key is generated at each startup.
 */
final class JobTokens {
    /**
     * Tokens are long-lived because the reference client requests them in advance and keeps them until its first miner
     * connects.
     */
    static final long VALID_MILLIS = TimeUnit.HOURS.toMillis(24);

    private static final int BODY_BYTES = 16;
    private static final int TOKEN_BYTES = 32;

    private final PoolClock clock;
    private final Map<Integer, Client> holders = new ConcurrentHashMap<>();
    private final AtomicInteger nextHolder = new AtomicInteger();
    private final AtomicInteger nextSerial = new AtomicInteger();
    private final SecretKeySpec key;

    JobTokens(PoolClock clock) {
        this.clock = clock;
        byte[] secret = ByteArrays.random(new SecureRandom(), TOKEN_BYTES);
        this.key = new SecretKeySpec(secret, Sha256.HMAC);
    }

    /** Returns the number under which a connection gets tokens, until it is {@linkplain #unregister unregistered}. */
    int register(Client connection) {
        int holder = nextHolder.getAndIncrement();
        holders.put(holder, connection);
        return holder;
    }

    /** The connection's tokens stay valid. */
    void unregister(int holder) {
        holders.remove(holder);
    }

    /** Returns the connection that a valid token was issued to, or null if that has closed. */
    @Nullable
    Client issuedTo(byte[] token) {
        return holders.get(ByteBuffer.wrap(token).getInt());
    }

    byte[] issue(int holder) {
        ByteBuffer token = ByteBuffer.allocate(TOKEN_BYTES);
        token.putInt(holder).putInt(nextSerial.getAndIncrement()).putLong(clock.epochMillis() + VALID_MILLIS);
        token.put(mac(token.array()));
        return token.array();
    }

    boolean isValid(byte[] token) {
        if (token.length != TOKEN_BYTES) {
            return false;
        }
        byte[] receivedMac = Arrays.copyOfRange(token, BODY_BYTES, TOKEN_BYTES);
        return MessageDigest.isEqual(receivedMac, mac(token))
                && ByteBuffer.wrap(token).getLong(Long.BYTES) >= clock.epochMillis();
    }

    private byte[] mac(byte[] token) {
        return Arrays.copyOf(Sha256.hmac(key, Arrays.copyOf(token, BODY_BYTES)), TOKEN_BYTES - BODY_BYTES);
    }
}
