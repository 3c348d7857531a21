/**
 * Chooses the JVM options of the runnable jar. A jar's manifest cannot carry any, so {@link
 * io.otedama.pool.launch.Relaunch} replaces the process with a JVM that has them. Only the jar's launcher agent calls
 * it; an application that embeds the pool keeps its JVM as it is.
 */
@NullMarked
package io.otedama.pool.launch;

import org.jspecify.annotations.NullMarked;
