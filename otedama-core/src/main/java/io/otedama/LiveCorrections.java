package io.otedama;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Answers;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies ledger corrections through the share pipeline, one at a time, so that two never spend the same balance. */
final class LiveCorrections implements LedgerCorrections {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCorrections.class);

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
            if (checked.alreadyPaid() > 0) {
                LOG.warn(
                        "{} of the correction in favour of {} went to pool:fee, because payments booked after a restore"
                                + " had already paid it. If it is owed on top of them, repeat that amount as additional",
                        CoinUnit.of(chain).format(checked.alreadyPaid()),
                        checked.to().account());
            }
            return checked.writtenAs(sequence);
        } catch (PoolException e) {
            throw e.getCause() instanceof JournalException refused
                    ? new PoolException(
                            "the correction could not be written to the journal; nothing was moved", refused)
                    : e;
        }
    }
}
