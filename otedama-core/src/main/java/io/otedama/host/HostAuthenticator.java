package io.otedama.host;

import io.otedama.error.ErrorHandler;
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

    @Override
    public Admission admit(String user, String password) {
        try {
            return Objects.requireNonNull(delegate.admit(user, password), "the authenticator returned null");
        } catch (RuntimeException | Error e) {
            errors.onError("authenticator", e, false);
            return Admission.unavailable("the pool cannot check logins right now; try again later");
        }
    }

    @Override
    public int maxNameChars() {
        return delegate.maxNameChars();
    }
}
