package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BootRecord;

/**
 * When this ledger began, and whether its wallet shows that another ledger came before it. Not thread-safe, except for
 * {@link #unconfirmedEvidence}.
 */
public final class LedgerOrigin {
    private long firstBoot;
    private boolean isUnverified;
    private volatile String unconfirmedEvidence = "";

    LedgerOrigin() {}

    /**
     * Called for each BOOT record whose format tracks funds.
     *
     * @param previousBoot the boot number before this record; 0 in a new ledger
     */
    void onBoot(BootRecord boot, long previousBoot) {
        if (firstBoot == 0) {
            isUnverified = previousBoot == 0;
            firstBoot = isUnverified ? boot.bootNumber() : previousBoot;
        }
    }

    void onEarlierLedger(String evidence) {
        if (isUnverified) {
            isUnverified = false;
            unconfirmedEvidence = evidence;
        }
    }

    void onConfirmed() {
        isUnverified = false;
        unconfirmedEvidence = "";
    }

    /**
     * Returns the lowest boot number whose blocks this ledger must have. For a ledger of an older version it is the last
     * start before the upgrade, so that a backup of that version still covers the blocks found after it.
     */
    public long firstBoot() {
        return firstBoot;
    }

    /** Returns whether this ledger began empty, and neither its wallet nor the operator has said what came before. */
    public boolean isUnverified() {
        return isUnverified;
    }

    /** Returns what showed that an earlier ledger existed; empty if nothing did or the operator has confirmed this one. */
    public String unconfirmedEvidence() {
        return unconfirmedEvidence;
    }

    void write(StateWriter out) {
        out.putLong(firstBoot).putBoolean(isUnverified).putText(unconfirmedEvidence);
    }

    void read(StateReader in) {
        firstBoot = in.getLong();
        isUnverified = in.getBoolean();
        unconfirmedEvidence = in.getText();
    }
}
