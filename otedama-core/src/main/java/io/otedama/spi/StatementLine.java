package io.otedama.spi;

/**
 * One line of an account {@link Statement}.
 *
 * @param amount signed base units; for {@link EntryKind#ORPHAN}, the change of the immature balance
 */
public record StatementLine(EntryEvent event, long amount) {
    /** Returns the amount by which the line changes the unpaid balance, in base units. */
    public long change() {
        return event.kind() == EntryKind.ORPHAN ? 0 : amount;
    }
}
