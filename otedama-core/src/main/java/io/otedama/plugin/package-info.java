/**
 * Plug-in interfaces for logins, event listeners and metrics sinks, which an operator selects by name in {@code
 * pool.yaml}.
 *
 * <p>For the setting {@code login: customers:url=URL,every=10}, the pool selects the plug-in whose {@code name()} is
 * {@code customers} and passes the parameters after the colon to its {@code configure} method, which returns a factory.
 * The pool uses that factory to open the component when it starts, and closes the component when it stops.
 */
@NullMarked
package io.otedama.plugin;

import org.jspecify.annotations.NullMarked;
