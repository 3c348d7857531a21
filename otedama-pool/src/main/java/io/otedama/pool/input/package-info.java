/**
 * Reads what people type, in the many ways they type it: a file in YAML, options, paths, numbers, references to the
 * environment. Knows no key of the pool.
 *
 * <pre>
 *   file --YamlFile--&gt; map --Section--&gt; text, number, path, list of each key
 *                              \-- EnvironmentText: ${NAME}
 *                              \-- Problems: every mistake at once, with key and remedy
 * </pre>
 */
@NullMarked
package io.otedama.pool.input;

import org.jspecify.annotations.NullMarked;
