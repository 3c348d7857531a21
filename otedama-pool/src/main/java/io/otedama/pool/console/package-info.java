/**
 * Terminal support that all commands share: output, exit codes, signal handling and logging. It depends on no other
 * package of this module.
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
