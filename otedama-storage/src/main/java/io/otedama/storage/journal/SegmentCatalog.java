package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The segments of a journal, oldest first; immutable. Each holds the sequences from its first one to the one before the next
 * segment's first; only the last is open-ended.
 */
record SegmentCatalog(List<Segment> segments) {
    private static final int READ_ATTEMPTS = 5;

    SegmentCatalog {
        segments = List.copyOf(segments);
    }

    /**
     * Reads the segment headers and the archive names. Retries if a file is deleted during the read, or if a second
     * listing shows a segment that the first one missed: while a segment is being archived, a listing may contain
     * neither of its two files.
     */
    static SegmentCatalog read(JournalDisk disk) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                SegmentCatalog catalog = readOnce(disk);
                if (attempt == READ_ATTEMPTS || catalog.containsAll(disk.list())) {
                    return catalog;
                }
            } catch (NoSuchFileException e) {
                if (attempt == READ_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private boolean containsAll(List<String> names) {
        Set<Long> firstSequences = segments.stream().map(Segment::first).collect(Collectors.toSet());
        return names.stream()
                .filter(name -> Segment.isSegmentName(name) || Segment.isArchiveName(name))
                .allMatch(name -> firstSequences.contains(Segment.firstSequenceOf(name)));
    }

    private static SegmentCatalog readOnce(JournalDisk disk) throws IOException {
        Map<Long, Segment> segments = new TreeMap<>();
        List<String> names = disk.list();
        for (String name : names) {
            if (Segment.isArchiveName(name)) {
                segments.put(Segment.firstSequenceOf(name), Segment.archive(Segment.firstSequenceOf(name)));
            }
        }
        for (String name : names) {
            if (Segment.isSegmentName(name) && !segments.containsKey(Segment.firstSequenceOf(name))) {
                segments.put(Segment.firstSequenceOf(name), Segment.read(disk, name));
            }
        }
        return new SegmentCatalog(List.copyOf(segments.values()));
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    Segment last() {
        return segments.get(segments.size() - 1);
    }

    /** Returns the first sequence of the oldest segment, or 1 if the catalog is empty. */
    long firstSequence() {
        return segments.isEmpty() ? 1 : segments.get(0).first();
    }

    /**
     * Returns the segment that contains or will contain a sequence.
     *
     * @throws JournalException if that segment has been deleted
     */
    Segment segmentContaining(long sequence) {
        for (int i = segments.size() - 1; i >= 0; i--) {
            if (segments.get(i).first() <= sequence) {
                return segments.get(i);
            }
        }
        throw new JournalException(
                "the journal no longer holds sequence " + sequence + ", its first one is " + firstSequence());
    }

    /** Returns the last sequence of a segment, or {@code Long.MAX_VALUE} for the newest segment. */
    long lastSequenceOf(Segment segment) {
        int next = segments.indexOf(segment) + 1;
        return next == segments.size() ? Long.MAX_VALUE : segments.get(next).first() - 1;
    }

    /**
     * Returns a catalog with the segment appended. It replaces any segments that start at or after its first sequence,
     * which contain no valid records.
     */
    SegmentCatalog with(Segment added) {
        List<Segment> all = new ArrayList<>(segments);
        all.removeIf(segment -> segment.first() >= added.first());
        all.add(added);
        return new SegmentCatalog(all);
    }

    /** Returns a catalog in which the segment is replaced by its archive. */
    SegmentCatalog withArchive(Segment archived) {
        List<Segment> all = new ArrayList<>(segments);
        all.replaceAll(segment -> segment.equals(archived) ? Segment.archive(archived.first()) : segment);
        return new SegmentCatalog(all);
    }

    SegmentCatalog withoutFirst() {
        return new SegmentCatalog(segments.subList(1, segments.size()));
    }
}
