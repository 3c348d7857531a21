/**
 * Infrastructure shared by all commands: host details, result output and process management.
 *
 * <p>A command collects its numbers in a {@code BenchResult}, which is written to a JSON file together with a
 * description of the host ({@code Machine}) and the CPU time that other processes used meanwhile.
 * {@code ServerProcess} reads the CPU time and memory of the measured server. {@code ServingCommand} is the base
 * class of commands that run a server until they are stopped.
 */
@NullMarked
package io.otedama.bench.run;

import org.jspecify.annotations.NullMarked;
