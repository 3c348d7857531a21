package io.otedama.security;

import io.otedama.annotation.Internal;

/** Whether a new connection is admitted and, if not, which limit it reached. */
@Internal
public enum AddressVerdict {
    /** The connection was counted, and must be released when it closes. */
    ADMITTED,
    /** The per-address connection limit has been reached. The connection was not counted. */
    ADDRESS_FULL,
    /** The total connection limit has been reached. The connection was not counted. */
    POOL_FULL
}
