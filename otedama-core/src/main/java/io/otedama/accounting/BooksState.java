package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * All of the books as bytes. Journals hold digests of them, so books that no newer record has touched are written as they always were:
 * the format is the number of the {@link BookRules}.
 */
record BooksState(
        JournalOrigin origin,
        AccountTable accounts,
        WorkerAccounts workers,
        CreditBook credits,
        BestShareBook bests,
        BlockBook blocks,
        Ledger ledger,
        CoinbaseSplits splits,
        CarriedDebts carries,
        PaymentBook payments,
        ActiveSchemes inForce,
        BlockLife life) {
    byte[] write(int format, long lastSequence) {
        boolean newer = format >= BookRules.KEEP_WORK;
        StateWriter out = new StateWriter();
        out.putInt(format).putLong(lastSequence);
        origin.write(out);
        accounts.write(out);
        workers.write(out);
        credits.write(out);
        if (format >= BookRules.RECALL) {
            bests.write(out);
        }
        blocks.write(out);
        ledger.write(out);
        if (newer) {
            ledger.writeJoined(out);
        }
        splits.write(out);
        carries.write(out);
        payments.write(out);
        inForce.write(out, newer);
        life.write(out, format);
        return out.toBytes();
    }

    /** What comes behind the workers. */
    void read(StateReader in, int format) {
        boolean newer = format >= BookRules.KEEP_WORK;

        credits.read(in);
        if (format >= BookRules.RECALL) {
            bests.read(in);
        }
        blocks.read(in);
        ledger.read(in);
        if (newer) {
            ledger.readJoined(in);
        }
        splits.read(in);
        carries.read(in);
        payments.read(in);
        inForce.read(in, newer);
        life.read(in, format);
        in.end();
    }
}
