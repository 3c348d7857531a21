/**
 * Lenient parsing of user input: YAML files, options, environment variables, paths and numbers. It knows nothing about
 * specific settings.
 *
 * <pre>
 *   file --YamlFile--&gt; map --Section--&gt; text, number, path, list of each key
 *                              \-- EnvironmentText: ${NAME}
 *                              \-- Problems: all errors at once, with key and remedy
 * </pre>
 */
@NullMarked
package io.otedama.pool.input;

import org.jspecify.annotations.NullMarked;
