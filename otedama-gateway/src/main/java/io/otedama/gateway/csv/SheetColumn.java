package io.otedama.gateway.csv;

import java.util.Locale;

/** The columns of a reconciliation sheet's CSV file, in the order in which they are written. */
enum SheetColumn {
    LINE,
    ACCOUNT,
    RESTORED,
    PAID,
    CORRECTION,
    PROPOSED,
    PART,
    BALANCE,
    ADDRESS,
    TXID,
    KIND,
    AMOUNT,
    /** For people. It is never read. */
    NOTE,
    RESTORE,
    /** See {@link SheetCheck}. */
    CHECK;

    String heading() {
        return name().toLowerCase(Locale.ROOT);
    }
}
