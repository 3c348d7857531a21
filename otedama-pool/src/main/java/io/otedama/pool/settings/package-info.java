/**
 * The pool's settings: their keys, syntax and defaults. {@code SettingsReader} reads the top level, and each section's
 * record reads its own keys. Settings of the engine go into {@link io.otedama.PoolConfig}, which owns their defaults
 * and validation, so no rule is repeated here.
 *
 * <pre>
 *   pool.yaml --YamlFile--+
 *   --options ------------+--PoolOptions--&gt; Section --SettingsReader--&gt; PoolSettings: PoolConfig, daemons, ports, files
 * </pre>
 */
@NullMarked
package io.otedama.pool.settings;

import org.jspecify.annotations.NullMarked;
