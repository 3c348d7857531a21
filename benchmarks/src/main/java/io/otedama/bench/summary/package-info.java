/**
 * Summarizes all benchmark results as Markdown.
 *
 * <pre>
 *   results/*.json -> Results: numbers by file and name -> Summary, Tables -> Markdown
 * </pre>
 */
@NullMarked
package io.otedama.bench.summary;

import org.jspecify.annotations.NullMarked;
