/** The benchmark of {@code io.otedama.watch.outcome}. It is here because the names of JMH suites are promised. */
@NullMarked
package io.otedama.outcome;

import org.jspecify.annotations.NullMarked;
