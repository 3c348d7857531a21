package io.otedama.security;

import io.otedama.annotation.Internal;

/** What the recent misbehaviour of a peer amounts to. */
@Internal
public enum StrikeVerdict {
    /** Few enough to be bad luck. */
    NONE,
    /** Enough to be told, or to be sent its job again. */
    WARN,
    /** Enough to be closed. */
    CLOSE
}
