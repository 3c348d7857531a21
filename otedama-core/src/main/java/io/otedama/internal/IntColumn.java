package io.otedama.internal;

import java.util.Arrays;

/** An unbounded array of ints, all zero at first, that grows by pages like {@link LongRows}. Not thread-safe. */
public final class IntColumn {
    private static final int PAGE_BITS = 10;
    private static final int PAGE_LENGTH = 1 << PAGE_BITS;
    private static final int MIN_LENGTH = 64;
    private static final int[] NO_PAGE = {};

    private int[][] pages = {};

    public int get(int index) {
        int[] page = existingPage(index);
        int offset = index & (PAGE_LENGTH - 1);
        return offset < page.length ? page[offset] : 0;
    }

    public void set(int index, int value) {
        int[] page = existingPage(index);
        int offset = index & (PAGE_LENGTH - 1);
        (offset < page.length ? page : grow(index))[offset] = value;
    }

    /** Returns a column with the same pages, from which another thread may read the values that no longer change. */
    public IntColumn share() {
        IntColumn shared = new IntColumn();
        shared.pages = pages.clone();
        return shared;
    }

    private int[] existingPage(int index) {
        int number = index >>> PAGE_BITS;
        return number < pages.length ? pages[number] : NO_PAGE;
    }

    private int[] grow(int index) {
        if (index < 0) {
            throw new ArrayIndexOutOfBoundsException(index);
        }
        int number = index >>> PAGE_BITS;
        int count = pages.length;
        if (number >= count) {
            pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * count));
            Arrays.fill(pages, count, pages.length, NO_PAGE);
        }
        int length = number > 0 ? PAGE_LENGTH : Math.max(MIN_LENGTH, 2 * Integer.highestOneBit(index));
        pages[number] = Arrays.copyOf(pages[number], length);
        return pages[number];
    }
}
