/**
 * Logins, listeners and metrics that an operator chooses by name in {@code pool.yaml}.
 *
 * <pre>
 *   login: customers:url=…,every=10
 *            |           |
 *          name()    configure(parameters) --&gt; opener --the pool starts--&gt; part --the pool has ended--&gt; close()
 * </pre>
 */
@NullMarked
package io.otedama.plugin;

import org.jspecify.annotations.NullMarked;
