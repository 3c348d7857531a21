package io.otedama.session;

import io.otedama.annotation.Internal;

/** The service through which {@code PoolBuilder.listen(int)} finds {@code otedama-stratum}, which the core cannot see. */
@Internal
public interface FrontEndProvider {
    /** Returns a server with default settings for this port of every interface. It does not listen yet. */
    FrontEnd frontEnd(int port);
}
