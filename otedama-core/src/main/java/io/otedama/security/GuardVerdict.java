package io.otedama.security;

/** The guard's decision on a new connection: admitted, or the reason for rejecting it. */
public enum GuardVerdict {
    ADMITTED,
    /** Its address or network is banned at the moment. */
    BANNED,
    /** Its network is on the deny list. */
    DENIED,
    /** Its address opens connections too fast. */
    TOO_FAST_ADDRESS,
    /** The addresses of its subnet together open connections too fast. */
    TOO_FAST_SUBNET,
    /** The pool-wide connection rate limit is exceeded. */
    TOO_FAST_GLOBAL
}
