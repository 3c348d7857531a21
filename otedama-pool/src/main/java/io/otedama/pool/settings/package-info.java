/**
 * The settings of a pool: which keys there are, what each takes, and what it is when nothing is written. {@code SettingsReader} reads
 * the root, and the record of each section reads its own keys. What the core knows goes into its {@link io.otedama.PoolConfig}, which has
 * the defaults and lists the problems, so that no rule stands here a second time.
 *
 * <pre>
 *   pool.yaml --YamlFile--+
 *   --options ------------+--PoolOptions--&gt; Section --SettingsReader--&gt; PoolSettings: PoolConfig, daemons, ports, files
 * </pre>
 */
@NullMarked
package io.otedama.pool.settings;

import org.jspecify.annotations.NullMarked;
