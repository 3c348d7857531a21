package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.Row;
import io.otedama.accounting.SheetApproval.Line;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a sheet knows about one account before it divides the lost income, and the row that follows from a proposed part.
 * Amounts are in base units, and leave out what was earned after the restore.
 *
 * @param restored what the ledger owes it, including its unpaid transfers and what the earlier sheets have booked
 * @param own the same without its unpaid transfers
 * @param paid what this sheet debits for the payments that the ledger lacks
 * @param correction the operator's correction
 * @param statedPart the operator's amount in place of the proposed part; null if there is none
 */
record SheetAccount(
        String name,
        long restored,
        long own,
        long paid,
        long correction,
        @Nullable Long statedPart,
        Earlier earlier) {
    /**
     * What has happened to the account before this sheet.
     *
     * @param hasSheet whether a sheet of this restore has been approved
     * @param hasLateWork whether real work has arrived since, for which the approved parts may have stood in
     * @param position see {@link io.otedama.accounting.RestoreGap#positions}
     * @param proposed the sum of its proposed parts on the earlier sheets
     * @param edited how much more than that the operator has given it
     * @param alreadyPaid see {@link BookedIncome}. It counts like an excess that an earlier sheet has covered
     */
    record Earlier(boolean hasSheet, boolean hasLateWork, long position, long proposed, long edited, long alreadyPaid) {
        /** Returns what the account has received of the lost income, as far as a new proposal replaces it. */
        long replaced() {
            return proposed + alreadyPaid + edited - keptEdit();
        }

        /** The operator's changes stay on top of every proposal, until real work replaces them. */
        long keptEdit() {
            return hasLateWork ? 0 : edited;
        }

        long excess() {
            return Math.max(0, -position) + alreadyPaid;
        }
    }

    boolean isMiner() {
        return !PoolAccounts.contains(name);
    }

    /** Returns the balance that it would have without any part of the lost income, on this sheet or an earlier one. */
    private long position() {
        // The first approval adds the restored balance to the stored position.
        long before = earlier.hasSheet ? earlier.position : earlier.position + restored;
        return before + correction - paid - earlier.alreadyPaid;
    }

    /** Returns what it was paid beyond its balance, which it must have earned in the lost period. */
    long excess() {
        return Math.max(0, -position());
    }

    /** Returns the lowest part that overdraws neither a miner's row, nor its own balance before its transfers return. */
    long leastPart() {
        return -Math.min(restored - paid + correction, own + correction);
    }

    private long part(long proposed) {
        return Objects.requireNonNullElse(statedPart, proposed);
    }

    /** The first sheet lists every balance, and a later one only the accounts that it concerns. */
    boolean hasRow(long proposed) {
        boolean changes = paid != 0 || correction != 0 || proposed != 0 || part(proposed) != 0;
        boolean wasAdjusted = earlier.edited != 0 || earlier.alreadyPaid != 0;
        return changes || wasAdjusted || name.equals(PoolAccounts.FEE) || (restored != 0 && !earlier.hasSheet);
    }

    /** Returns what the operator sees. */
    Row row(long proposed) {
        long part = part(proposed);
        long balance = restored - paid + correction + part;
        return new Row(name, restored, paid, correction, proposed, part, balance, earlier.excess());
    }

    /** Returns what an approval journals, which includes the next sheet's {@link Earlier}. */
    Line line(long proposed) {
        long part = part(proposed);
        if (name.equals(PoolAccounts.FEE)) { // It takes the rest of each sheet, whatever it had before.
            return new Line(name, part, correction, 0, 0, 0);
        }
        long proposedSoFar = earlier.replaced() + proposed;
        long editedSoFar = earlier.keptEdit() + part - proposed;
        return new Line(name, part, correction, isMiner() ? position() : 0, proposedSoFar, editedSoFar);
    }
}
