package io.otedama.simulation;

import java.security.Provider;
import java.security.Security;
import org.bouncycastle.jcajce.provider.asymmetric.edec.SignatureSpi;

/**
 * Provides Bouncy Castle's Ed25519 signatures and nothing else. Regional servers sign every message, and with the JDK's
 * implementation that takes a third of their simulation's time. The other modules' tests use the JDK's.
 */
final class FastSignatures extends Provider {
    private static final long serialVersionUID = 1L;

    private FastSignatures() {
        super("FastSignatures", "1", "Ed25519 from Bouncy Castle");
        put("Signature.Ed25519", SignatureSpi.Ed25519.class.getName());
    }

    /** Makes it the JVM's first provider. Does nothing if it is installed. */
    static void install() {
        Security.insertProviderAt(new FastSignatures(), 1);
    }
}
