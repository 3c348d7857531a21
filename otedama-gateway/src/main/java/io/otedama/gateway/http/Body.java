package io.otedama.gateway.http;

import io.otedama.internal.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The bytes of a response. Their ETag and their compressed form are computed once, however many clients get them. Thread-safe. */
public final class Body {
    private static final int ETAG_BYTES = 12;

    /** A shorter body fits in one packet anyway. */
    private static final int MIN_COMPRESSED_BYTES = 1_024;

    private final byte[] plain;
    private final boolean isPermanent;
    private byte @Nullable [] compressed;
    private @Nullable String etag;

    private Body(byte[] plain, boolean isPermanent) {
        this.plain = plain;
        this.isPermanent = isPermanent;
    }

    static Body of(byte[] plain) {
        return new Body(plain, false);
    }

    /** Creates a body that the gateway keeps anyway, so that no client is charged for it. */
    static Body permanent(byte[] plain) {
        return new Body(plain, true);
    }

    boolean isPermanent() {
        return isPermanent;
    }

    byte[] plain() {
        return plain;
    }

    boolean isWorthCompressing() {
        return plain.length >= MIN_COMPRESSED_BYTES;
    }

    synchronized byte[] compressed() {
        if (compressed == null) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (OutputStream gzip = new Gzip(out, isPermanent ? 6 : 4)) {
                gzip.write(plain);
            } catch (IOException e) {
                throw new IllegalStateException("Failed to compress a response in memory", e);
            }
            compressed = out.toByteArray();
        }
        return compressed;
    }

    /** Returns a weak ETag, because the same JSON may be sent with or without compression. */
    synchronized String etag() {
        if (etag == null) {
            byte[] hash = Arrays.copyOf(Sha256.digest().digest(plain), ETAG_BYTES);
            etag = "W/\"" + Base64.getUrlEncoder().withoutPadding().encodeToString(hash) + "\"";
        }
        return etag;
    }

    private static final class Gzip extends GZIPOutputStream {
        Gzip(OutputStream out, int level) throws IOException {
            super(out, 8 << 10);
            def.setLevel(level);
        }
    }
}
