/**
 * Infrastructure shared by all commands: host details, result output and process management.
 *
 * <pre>
 *   command --numbers--&gt; BenchResult --+--&gt; JSON file
 *                         Machine -----+    OtherProcesses: what others took meanwhile
 *   ServerProcess: CPU time and memory of a server that is measured
 *   ServingCommand: a command that serves until it is told to stop
 * </pre>
 */
@NullMarked
package io.otedama.bench.run;

import org.jspecify.annotations.NullMarked;
