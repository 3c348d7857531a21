package io.otedama.activity;

/**
 * A requested change, as the activity log describes it.
 *
 * @param action what kind of change it is, in a few words
 * @param details its arguments
 */
public record Change(String action, String details) {
    /** Describes a change that was requested of one coin's ledger or payouts. */
    public static Change ofCoin(String action, String ticker, String details) {
        return new Change(action, details.isEmpty() ? ticker : ticker + ": " + details);
    }
}
