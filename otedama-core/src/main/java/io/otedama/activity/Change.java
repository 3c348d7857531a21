package io.otedama.activity;

import io.otedama.operation.Operation;

/**
 * A requested change, as the activity log describes it.
 *
 * @param action what kind of change it is, in a few words
 * @param details its arguments
 */
public record Change(String action, String details) {
    public static Change of(Operation operation, String details) {
        return new Change(operation.title(), details);
    }

    /** Describes a change that was requested of one coin's ledger or payouts. */
    public static Change ofCoin(Operation operation, String ticker, String details) {
        return of(operation, details.isEmpty() ? ticker : ticker + ": " + details);
    }
}
