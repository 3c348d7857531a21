package io.otedama.internal;

/** The heap that an operator's file or request may take, which bounds its size. What clients cause has a budget instead. */
public final class SpareHeap {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The heap beyond what a small pool needs for itself. */
    public static final long BYTES = Math.max(HEAP_BYTES - 64L * BoundedFile.MIB, HEAP_BYTES / 4);

    /** How many accounts one change may list. A row, its planned change and its account take up to 4 kB together. */
    public static final long MAX_LISTED_ACCOUNTS = BYTES / 4_096;

    private SpareHeap() {}
}
