package io.otedama.internal;

import java.util.Arrays;

/**
 * A table of longs, all zero at first, that grows by small pages. Unlike an array that doubles, it has little slack and never
 * needs room for a copy of itself. Not thread-safe.
 */
public final class LongRows {
    private static final int PAGE_BITS = 10;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;
    private static final int MIN_ROWS = 64;
    private static final long[] NO_PAGE = {};

    private final int width;
    private long[][] pages = {};

    /** Creates a table with this number of columns. */
    public LongRows(int width) {
        this.width = width;
    }

    public long get(int row, int column) {
        long[] page = existingPage(row);
        int index = offset(row) + column;
        return index < page.length ? page[index] : 0;
    }

    public void set(int row, int column, long value) {
        page(row)[offset(row) + column] = value;
    }

    /** Returns the array that holds a row, from {@link #offset} on. It is valid until a row is first written. */
    public long[] page(int row) {
        long[] page = existingPage(row);
        return offset(row) < page.length ? page : grow(row);
    }

    /** Returns the index of a row's first column in its {@link #page}. */
    public int offset(int row) {
        return (row & (PAGE_ROWS - 1)) * width;
    }

    /** Sets every value to zero, and keeps the pages. */
    public void clear() {
        for (long[] page : pages) {
            Arrays.fill(page, 0);
        }
    }

    /** Frees the pages beyond this number of rows. */
    public void trim(int rows) {
        int kept = (rows + PAGE_ROWS - 1) >>> PAGE_BITS;
        if (kept < pages.length) {
            pages = Arrays.copyOf(pages, kept);
        }
    }

    private long[] existingPage(int row) {
        int number = row >>> PAGE_BITS;
        return number < pages.length ? pages[number] : NO_PAGE;
    }

    private long[] grow(int row) {
        if (row < 0) {
            throw new ArrayIndexOutOfBoundsException(row);
        }
        int number = row >>> PAGE_BITS;
        int count = pages.length;
        if (number >= count) {
            pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * count));
            Arrays.fill(pages, count, pages.length, NO_PAGE);
        }
        int rows = number > 0 ? PAGE_ROWS : Math.max(MIN_ROWS, 2 * Integer.highestOneBit(row));
        pages[number] = Arrays.copyOf(pages[number], rows * width);
        return pages[number];
    }
}
