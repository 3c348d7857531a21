package io.otedama;

/** Manual balance transfers in the ledger of a running pool. Thread-safe; calls block until the ledger responds. */
public interface LedgerCorrections {
    /**
     * Returns the effect that the correction would have now, without writing anything.
     *
     * @throws io.otedama.error.ConfigurationException if the correction is never allowed
     * @throws io.otedama.error.PoolException if it is not possible now; the message gives the reason and the remedy
     */
    CorrectionReport preview(Correction correction);

    /**
     * Applies the correction. On return its journal record is durable and the ledger reflects it.
     *
     * @throws io.otedama.error.ConfigurationException if the correction is never allowed; nothing was transferred
     * @throws io.otedama.error.PoolException if it is not possible now or the journal fails; the message says whether
     *     anything was transferred
     */
    CorrectionReport write(Correction correction);
}
