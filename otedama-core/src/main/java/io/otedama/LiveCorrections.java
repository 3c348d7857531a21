package io.otedama;

import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Answers;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;

/** Applies ledger corrections through the share pipeline, one at a time, so that two never spend the same balance. */
final class LiveCorrections implements LedgerCorrections {
    private final BooksGate gate;
    private final Network chain;
    private final PoolClock clock;

    LiveCorrections(BooksGate gate, Network chain, PoolClock clock) {
        this.gate = gate;
        this.chain = chain;
        this.clock = clock;
    }

    @Override
    public CorrectionReport preview(Correction wish) {
        return Answers.await(
                gate.query(books -> new CorrectionRules(books, chain).check(wish)),
                "the ledger did not respond; nothing was moved");
    }

    @Override
    public synchronized CorrectionReport write(Correction wish) {
        CorrectionReport checked = preview(wish);
        try {
            long sequence = Answers.await(
                    gate.publish(CorrectionRules.record(checked, wish, clock.epochMillis())),
                    "the journal did not confirm the correction; check the balances before you try again");
            return checked.writtenAs(sequence);
        } catch (PoolException e) {
            throw e.getCause() instanceof JournalException refused
                    ? new PoolException(
                            "the correction could not be written to the journal; nothing was moved", refused)
                    : e;
        }
    }
}
