package io.otedama.gateway.http;

import io.otedama.gateway.auth.Authenticator;
import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.FailureThrottle;
import io.otedama.gateway.auth.RefusedException;
import java.net.InetAddress;

/**
 * Tells who shows a credential, over REST and WebSocket. Whoever guesses has to wait; whoever has a good one never does, whatever
 * others do at the same address. Any thread.
 */
public record CredentialCheck(Authenticator authenticator, FailureThrottle throttle) {
    /**
     * @throws ProblemException when it is not good; when its address has shown too many of those, after which time another one is
     *     looked at
     */
    public Caller check(String credential, InetAddress address) {
        long waitSeconds = throttle.waitSeconds(address);
        if (waitSeconds > 0 && !authenticator.isListed(credential)) {
            throw tooMany(waitSeconds);
        }
        try {
            return authenticator.check(credential);
        } catch (RefusedException e) {
            if (e.isGuess()) {
                throttle.onRefused(address);
            }
            throw waitSeconds > 0
                    ? tooMany(waitSeconds)
                    : new ProblemException(ProblemType.UNAUTHORIZED, String.valueOf(e.getMessage()));
        }
    }

    /** Whether it names a credential that there is; cheap, and no proof. */
    boolean isListed(String credential) {
        return authenticator.isListed(credential);
    }

    private static ProblemException tooMany(long waitSeconds) {
        return new ProblemException(
                ProblemType.TOO_MANY_REQUESTS, "Too many credentials from this address were not good", waitSeconds);
    }
}
