package io.otedama.event;

import io.otedama.annotation.Internal;

/** One of the pool's own listeners, such as its log. It never waits for an application's listener, and must not block. */
@Internal
public interface BuiltInListener extends PoolListener {}
