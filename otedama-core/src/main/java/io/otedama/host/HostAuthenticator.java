package io.otedama.host;

import io.otedama.error.ErrorHandler;
import io.otedama.security.AddressAuthenticator;
import io.otedama.session.LoginQueue;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import java.util.Objects;

/**
 * Wraps the application's authenticator. If it throws, the error is reported and the miner is told to retry later,
 * without counting a failed login. Thread-safe.
 */
public final class HostAuthenticator implements MinerAuthenticator {
    private final MinerAuthenticator delegate;
    private final ErrorHandler errors;

    public HostAuthenticator(MinerAuthenticator delegate, ErrorHandler errors) {
        this.delegate = delegate;
        this.errors = errors;
    }

    /** Returns whether an application has passed one of the pool's own authenticators, which never block. */
    public static boolean isBuiltIn(MinerAuthenticator authenticator) {
        return authenticator instanceof AddressAuthenticator
                || MinerAuthenticator.everybody().getClass().isInstance(authenticator);
    }

    @Override
    public Admission admit(String user, String password) {
        try {
            return Objects.requireNonNull(delegate.admit(user, password), "the authenticator returned null");
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            errors.onError("authenticator", e, false);
            return LoginQueue.TRY_AGAIN;
        }
    }

    @Override
    public int maxNameChars() {
        return delegate.maxNameChars();
    }
}
