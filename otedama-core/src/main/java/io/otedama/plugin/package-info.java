/**
 * Plug-in interfaces for logins, event listeners and metrics sinks, which an operator selects by name in {@code
 * pool.yaml}.
 *
 * <pre>
 * login: customers:url=…,every=10
 *        |         |
 *        name()    configure(parameters) --&gt; factory --pool starts--&gt; component --pool stops--&gt; close()
 * </pre>
 */
@NullMarked
package io.otedama.plugin;

import org.jspecify.annotations.NullMarked;
