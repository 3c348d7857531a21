package io.otedama.gateway;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.CorrectionReport.Side;
import io.otedama.LedgerCorrections;
import io.otedama.error.PoolException;
import java.util.Objects;

/** A fake ledger in which only the reserve has funds. */
final class RigCorrections implements LedgerCorrections {
    static final long RESERVE = 1_000;
    static final long RECORD = 77;

    @Override
    public CorrectionReport preview(Correction correction) {
        return report(correction, 0);
    }

    @Override
    public CorrectionReport write(Correction correction) {
        return report(correction, RECORD);
    }

    private static CorrectionReport report(Correction correction, long record) {
        if (!correction.from().equals("pool:reserve")) {
            throw new PoolException(correction.from() + " has 0 BTC that can be moved");
        }
        long amount = Objects.requireNonNullElse(correction.amount(), RESERVE);
        return new CorrectionReport(
                new Side(correction.from(), RESERVE, RESERVE - amount, 0),
                new Side(correction.to(), 0, amount, 0),
                amount,
                record);
    }
}
