package io.otedama.session;

import io.otedama.annotation.Internal;

/**
 * The service through which {@code PoolBuilder.listen(int)} finds {@code otedama-stratum}, on which the core module has
 * no compile-time dependency.
 */
@Internal
public interface FrontEndProvider {
    /** Returns a server with default settings for this port of every interface. It does not listen yet. */
    FrontEnd frontEnd(int port);
}
