package io.otedama.internal;

import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;

/** Creates the TLS contexts for connections to daemons and buckets. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * Returns a context that trusts what Java's trust store contains now. The JVM's default context will not do, because it
     * reads that store only once, and an application may have replaced it with one that trusts every server.
     */
    public static SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }
}
