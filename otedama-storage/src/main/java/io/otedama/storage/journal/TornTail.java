package io.otedama.storage.journal;

/**
 * The incomplete batch left at the end of the journal by a crash or power loss. The pool truncates it at its next
 * start.
 *
 * @param file path of the segment
 * @param offset where it begins
 * @param bytes its length
 */
public record TornTail(String file, long offset, long bytes) {}
