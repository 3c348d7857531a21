/**
 * What every command shares at the terminal: output, exit codes, signals and logs. Sees no other package of the pool.
 *
 * <pre>
 *   PoolCommand -- CommandOutput.contract --&gt; standard output: lines for scripts
 *              \-- CommandOutput, LiveLine, TextTable, logs (LogFormat) --&gt; standard error: for people
 *              \-- ExitCode --&gt; the shell
 *   Ctrl+C, kill --StopSignal--&gt; the command that runs
 * </pre>
 */
@NullMarked
package io.otedama.pool.console;

import org.jspecify.annotations.NullMarked;
