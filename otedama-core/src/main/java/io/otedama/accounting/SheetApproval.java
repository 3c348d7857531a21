package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.internal.Sha256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WalletReceipt;
import java.util.List;

/**
 * The amounts of a reconciliation sheet that the operator has approved, as the journal stores them. Amounts are in base
 * units. Immutable.
 *
 * @param gap the {@link RestoreGap#boundaryMillis} of the restore
 * @param revision the {@link RestoreGap#revision} from which the amounts were computed
 * @param fromMillis the start of the period that the ledger lacks
 * @param rewards the lost block rewards that are divided
 * @param receipts the lost upstream payments that are divided
 * @param lines their parts add up to that income
 * @param bookings the payments and withdrawals that are journaled next, in this order
 */
public record SheetApproval(
        long gap,
        long revision,
        long fromMillis,
        List<Reward> rewards,
        List<Receipt> receipts,
        List<Line> lines,
        List<SheetBooking> bookings) {
    private static final int ID_BYTES = 6;

    /** What the pool's address received for a block that the ledger lacks. */
    public record Reward(Hash256 block, int height, long amount) {}

    /** @param settledUntilHour the upstream work up to this hour since 1970 counts as paid for */
    public record Receipt(WalletReceipt paid, long settledUntilHour) {}

    /**
     * What one account is credited. The last three amounts change no balance, and serve a later sheet of the same restore.
     *
     * @param part its part of the lost income
     * @param correction the corrections of all lines add up to 0
     * @param position what it had from before the restore, less what it was paid since the backup
     * @param proposed the sum of its proposed parts on all sheets so far
     * @param edited how much more than that the operator has given it
     */
    public record Line(String account, long part, long correction, long position, long proposed, long edited) {}

    public long income() {
        return Math.addExact(
                rewards.stream().mapToLong(Reward::amount).reduce(0, Math::addExact),
                receipts.stream().mapToLong(receipt -> receipt.paid.amount()).reduce(0, Math::addExact));
    }

    /**
     * Returns a digest of the amounts. It leaves out the times, which a wallet may change when a transaction confirms.
     *
     * @param earlierApprovals of this restore, so that a further sheet with the same amounts is not taken for a repeated command
     */
    public String id(int earlierApprovals) {
        List<SheetBooking> timeless = bookings.stream()
                .map(booking -> booking instanceof SheetBooking.Payment payment
                        ? new SheetBooking.Payment(payment.transaction(), 0, payment.debits())
                        : booking)
                .toList();
        byte[] amounts = new SheetApproval(gap, 0, 0, rewards, receipts, lines, timeless).toBytes();
        StateWriter numbered = new StateWriter().putInt(earlierApprovals).putBytes(amounts);
        return Hex.encode(Sha256.of(numbered.toBytes()), 0, ID_BYTES);
    }

    public byte[] toBytes() {
        StateWriter out = new StateWriter().putLong(gap).putLong(revision).putLong(fromMillis);
        out.putAll(
                rewards,
                reward -> out.putHash(reward.block).putInt(reward.height).putLong(reward.amount));
        out.putAll(receipts, receipt -> Earnings.writePaid(out, receipt.paid).putLong(receipt.settledUntilHour));
        out.putAll(
                lines,
                line -> out.putText(line.account)
                        .putLong(line.part)
                        .putLong(line.correction)
                        .putLong(line.position)
                        .putLong(line.proposed)
                        .putLong(line.edited));
        out.putAll(bookings, booking -> booking.write(out));
        return out.toBytes();
    }

    static SheetApproval of(byte[] bytes) {
        StateReader in = new StateReader(bytes);
        SheetApproval approval = new SheetApproval(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getList(() -> new Reward(in.getHash(), in.getInt(), in.getLong())),
                in.getList(() -> new Receipt(Earnings.readPaid(in), in.getLong())),
                in.getList(() ->
                        new Line(in.getText(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong())),
                in.getList(() -> SheetBooking.read(in)));
        in.end();
        return approval;
    }
}
