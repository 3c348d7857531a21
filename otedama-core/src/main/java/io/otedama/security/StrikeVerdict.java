package io.otedama.security;

import io.otedama.annotation.Internal;

/** The action that a client's recent strikes call for: none, a warning, or closing the connection. */
@Internal
public enum StrikeVerdict {
    /** Few enough strikes to be accidental. */
    NONE,
    /** Enough strikes to warn the client or resend its job. */
    WARN,
    /** Enough strikes to close the connection. */
    CLOSE
}
