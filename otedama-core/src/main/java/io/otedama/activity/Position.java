package io.otedama.activity;

/** A place in the activity log: a segment's number, and a byte offset in it. */
public record Position(long segment, long offset) {
    /** After every entry. */
    public static final Position END = new Position(Long.MAX_VALUE, 0);

    /** @throws IllegalArgumentException unless the text came from {@link #toString} */
    public static Position parse(String text) {
        int dash = text.indexOf('-');
        return new Position(
                Long.parseLong(text.substring(0, Math.max(dash, 0))), Long.parseLong(text.substring(dash + 1)));
    }

    boolean isBefore(Position other) {
        return segment < other.segment || (segment == other.segment && offset < other.offset);
    }

    @Override
    public String toString() {
        return segment + "-" + offset;
    }
}
