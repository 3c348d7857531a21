package io.otedama.pool.status;

import java.nio.file.Path;

/**
 * The files through which the {@code status} command reaches a pool. Their suffix keeps them out of backups.
 *
 * <pre>
 *   status.lock             locked by the process that responds
 *   status-requested.lock   created by a command, and deleted by the pool when it has written
 *   status-result.lock      the response, which concurrent commands share
 * </pre>
 */
record StatusFiles(Path lock, Path requested, Path result) {
    static StatusFiles in(Path data) {
        return new StatusFiles(
                data.resolve("status.lock"), data.resolve("status-requested.lock"), data.resolve("status-result.lock"));
    }
}
