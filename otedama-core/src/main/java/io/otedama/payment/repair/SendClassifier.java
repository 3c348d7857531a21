package io.otedama.payment.repair;

/** Decides what a wallet transaction means that the journal has no verdict on. It reads no clock, and writes nothing. */
final class SendClassifier {
    enum Verdict {
        /** The coins have stayed in the wallet. {@link TransferLimits} decides whether its fee is reported. */
        TRANSFER,
        /** The operator has booked it as a withdrawal, or declared it as cold storage. */
        BOOKED,
        /** It may be a payment to miners. Payouts wait until the operator has booked or ignored it. */
        HOLD,
        /** It is no payment. Health reports it unless it is booked soon, and payouts continue. */
        OUTFLOW
    }

    /** What is known about one transaction. Some of these call the wallet or scan the journal. */
    interface Facts {
        boolean paysOnlyOwnAddresses();

        /** Whether the ledger is an old copy whose gap is still open, so that it may lack the account of any payee. */
        boolean isRestoreOpen();

        /** Whether it was confirmed by the height at which the latest restore began. */
        boolean precedesRestore();

        /** Whether a booking names its id and covers what it sent. */
        boolean isBookedById();

        /** Whether its payees are unknown, or one of them is or was a miner who could be owed money by then. */
        boolean mayPayMiner();

        /** Whether a booking or a declaration of cold storage fits its amount, or it replaces a known outflow. */
        boolean isBookedByAmount();

        /** Whether a running pool saw it appear, so that no restore can have lost it. */
        boolean isWitnessed();

        /** Whether it has the format of a pool's payment. Other programs can produce that too. */
        boolean isPoolBuilt();

        /** Whether a named account has had a payout address, and so may have been paid at one that an old copy lacks. */
        boolean hasHadPayoutAddresses();
    }

    private SendClassifier() {}

    /** The first rule that matches decides. */
    static Verdict classify(Facts send) {
        if (send.paysOnlyOwnAddresses()) { // The sheet decides whether an old copy has its fee.
            return send.isRestoreOpen() && !send.isWitnessed() ? Verdict.HOLD : Verdict.TRANSFER;
        }

        if (send.isBookedById()) {
            return Verdict.BOOKED;
        }
        if (send.mayPayMiner()) {
            return Verdict.HOLD;
        }
        if (send.isBookedByAmount()) {
            return Verdict.BOOKED;
        }
        if (send.isRestoreOpen() || send.precedesRestore()) {
            return Verdict.HOLD;
        }
        if (!send.isWitnessed() && (send.isPoolBuilt() || send.hasHadPayoutAddresses())) {
            return Verdict.HOLD;
        }
        return Verdict.OUTFLOW;
    }
}
