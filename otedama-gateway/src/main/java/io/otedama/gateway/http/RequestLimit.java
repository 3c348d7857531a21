package io.otedama.gateway.http;

import java.net.InetAddress;

/** A rate limiter for HTTP requests by client IP address. Implementations must be thread-safe and must not block. */
@FunctionalInterface
public interface RequestLimit {
    /** Counts a request. Returns 0 if it is allowed, otherwise the nanoseconds that the client has to wait. */
    long waitNs(InetAddress address);
}
