package io.otedama.pool.drill;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.pool.demo.DemoClusterNode;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A backup of a running cluster node's data directory, as a virtual machine snapshot would capture it. A drill later
 * restores the node from it.
 */
final class OlderCopy {
    /** JVM options that make a leader compact its log after seconds instead of a quarter of an hour. */
    static final List<String> SHORT_LOG_OPTIONS =
            List.of("-Dotedama.replicaSegment=16KB", "-Dotedama.replicaEntries=100");

    /** Matches a Raft log segment file, capturing the index of its first entry. */
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");

    private final DemoClusterNode node;
    private final Path copy;

    /** A log index that the copy lacks, along with all later ones. */
    private long missingIndex = Long.MAX_VALUE;

    OlderCopy(DemoClusterNode node) {
        this.node = node;
        this.copy = node.data().resolveSibling(node.name() + "-older");
        node.signal("STOP");
        try (Stream<Path> files = Files.walk(node.data())) {
            for (Path file : files.filter(
                            path -> Files.isDirectory(path) || Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                Files.copy(file, copy.resolve(node.data().relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new PoolException("the data directory of cluster node " + node.name() + " cannot be copied: " + e, e);
        } finally {
            node.signal("CONT");
        }
    }

    /** Returns whether the leader has compacted entries that the copy lacks. */
    boolean isLeftBehindBy(DemoClusterNode leader) {
        long newestInCopy = segmentStartIndexes(copy).max().orElse(0);
        missingIndex = Math.min(
                missingIndex,
                segmentStartIndexes(leader.data())
                        .filter(first -> first > newestInCopy)
                        .min()
                        .orElse(missingIndex));
        return segmentStartIndexes(leader.data()).min().orElse(0) > missingIndex;
    }

    private static LongStream segmentStartIndexes(Path data) {
        try (Stream<Path> files = Files.walk(DataDirectory.REPLICA_MEMBERS.in(data))) {
            return LongStream.of(
                    files.map(file -> SEGMENT.matcher(file.getFileName().toString()))
                            .filter(Matcher::matches)
                            .mapToLong(segment -> Long.parseLong(segment.group(1)))
                            .toArray());
        } catch (IOException | UncheckedIOException e) {
            return LongStream.empty(); // A file was renamed during the walk.
        }
    }

    /** Kills the node and replaces its data directory with the copy. */
    void restore() {
        node.kill();
        try {
            Directories.delete(node.data());
            Files.move(copy, node.data());
        } catch (IOException e) {
            throw new PoolException(
                    "the data directory of cluster node " + node.name() + " cannot be restored: " + e, e);
        }
    }
}
