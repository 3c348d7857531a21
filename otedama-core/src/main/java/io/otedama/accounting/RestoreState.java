package io.otedama.accounting;

import java.util.OptionalInt;

/**
 * Where one coin's ledger stands after the restore of an old copy. Immutable.
 *
 * @param height the chain's height at the latest restore that has a sheet, or {@link RestoreGap#UNKNOWN_HEIGHT}; empty if
 *     there is none
 */
public record RestoreState(Stage stage, Comparison comparison, Procedure procedure, OptionalInt height) {
    /** What the operator has yet to do. */
    public enum Stage {
        /** Nothing, and there is no sheet. */
        NONE,

        /** Finish the deprecated procedure. */
        WITHOUT_SHEET,

        /**
         * Approve the first sheet. The pool pays no balance until then, because only the operator knows of a lost pause, or of
         * payments from another wallet.
         */
        FIRST_SHEET,

        /** The same for a restore that an earlier release has opened. That is paying already, and an upgrade does not stop it. */
        FIRST_SHEET_WHILE_PAYING,

        /** Approve another sheet, because income has appeared that may repeat what an earlier one credited. */
        FURTHER_SHEET,

        /** Nothing, unless the approval was interrupted: the payments of an approved sheet are being journaled. */
        BOOKING,

        /** Nothing. Whatever still appears of the lost period gets a sheet. */
        CLOSED;

        public boolean hasSheet() {
            return this != NONE && this != WITHOUT_SHEET;
        }

        public boolean isOpen() {
            return this != NONE && this != CLOSED;
        }
    }

    /** How far the ledger has been compared with its wallet since the restore. */
    public enum Comparison {
        /** The storage marks the journal as restored, and no record mentions that yet. */
        MARKED,

        /** The wallet may have made payments that the ledger lacks. */
        PENDING,

        DONE
    }

    /** How lost payments are booked. Neither procedure knows what the other has credited. */
    public enum Procedure {
        EITHER,

        /** The ledger has had a sheet approved. */
        SHEET,

        /** {@code payout book} has booked a payment for the open restore. */
        DEPRECATED
    }

    public boolean isMarked() {
        return comparison == Comparison.MARKED;
    }

    public boolean isUnreconciled() {
        return comparison != Comparison.DONE;
    }

    /** Whether the ledger may still lack any payment or account of the lost period. */
    public boolean isGapOpen() {
        return isUnreconciled() || stage == Stage.FIRST_SHEET;
    }

    /** Whether the restore, by either procedure, has yet to settle what the balances are. */
    public boolean isOpen() {
        return isUnreconciled() || stage.isOpen();
    }

    /**
     * Whether the operator has yet to close the restore. Unlike {@link #isOpen}, this also ends for a pool without a wallet
     * that used the deprecated procedure, which leaves it unreconciled for good.
     */
    public boolean awaitsClosing() {
        return isMarked() || (isOpen() && stage != Stage.NONE);
    }
}
