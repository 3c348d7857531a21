package io.otedama.security;

import io.otedama.annotation.Internal;

/** The action that a client's recent strikes call for: none, a warning, or closing the connection. */
@Internal
public enum StrikeVerdict {
    /** Few enough to be bad luck. */
    NONE,
    /** Enough to be told, or to be sent its job again. */
    WARN,
    /** Enough to be closed. */
    CLOSE
}
