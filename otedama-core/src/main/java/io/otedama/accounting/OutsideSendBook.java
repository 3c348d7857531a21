package io.otedama.accounting;

import io.otedama.accounting.OutsideSend.Kind;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BootRecord;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WithdrawalRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the wallet transactions that are none of the pool's payments, and the operator's bookings that have yet to be matched with
 * one. It charges {@code pool:fee} with the fee of a transfer for as long as no booking covers that fee. Not thread-safe.
 */
public final class OutsideSendBook {
    /** The limit on transactions, and that on open bookings. The oldest are evicted first, but unexplained outflows last. */
    static final int MAX_ENTRIES = 1_000;

    private final LedgerState state;
    private final Map<Hash256, OutsideSend> sends = new LinkedHashMap<>();
    private final Map<Long, OpenBooking> bookings = RecentMap.byAge(MAX_ENTRIES);

    private long firstBoot;
    private long sinceMillis;
    private boolean wasUpgraded;
    private long coldStorage;

    OutsideSendBook(LedgerState state) {
        this.state = state;
    }

    /** Call it before the rest of the ledger applies the record. */
    void onBoot(BootRecord boot) {
        if (boot.tracksRoutine() && !state.rules.tracksRoutine()) {
            firstBoot = boot.bootNumber();
            sinceMillis = boot.epochMillis();
            wasUpgraded = state.bootNumber != 0;
        }
    }

    /** Receives each accepted withdrawal. That of a sheet is not open, because the sheet also settles its transaction. */
    void onWithdrawal(WithdrawalRecord withdrawal) {
        OpenBooking booking = OpenBooking.of(withdrawal);
        String ofSheet =
                new SheetBooking.Withdrawal(booking.txid(), withdrawal.account(), booking.amount()).reference();
        if (state.rules.tracksRoutine() && !withdrawal.reference().equals(ofSheet)) {
            put(booking);
        }
    }

    void onRecord(WalletSendRecord record) {
        Optional<OutsideSend> known = Optional.ofNullable(sends.get(record.txid()));
        switch (record.kind()) {
            case TRANSFER -> put(known.orElse(outflow(record)).withKind(Kind.TRANSFER));
            case OUTFLOW -> put(known.orElse(outflow(record)).withKind(Kind.OUTFLOW));
            case MATCHED -> known.ifPresent(send -> match(send, record));
            case DISMISSED -> known.ifPresent(send -> put(send.withKind(Kind.DISMISSED)));
            case REMOVED -> known.ifPresent(send -> remove(send, record));
            case RETURNED -> known.ifPresent(send -> put(send.returned()));
            case COLD_STORAGE -> declareColdStorage(record);
        }
    }

    private static OutsideSend outflow(WalletSendRecord record) {
        return new OutsideSend(
                record.txid(),
                record.sentMillis(),
                record.epochMillis(),
                record.amount(),
                record.fee(),
                Kind.OUTFLOW,
                0,
                false);
    }

    /** The payment thread and an operator's action can journal the same match. The second then changes nothing. */
    private void match(OutsideSend send, WalletSendRecord record) {
        OpenBooking booking = bookings.get(record.booking());
        if (booking != null && record.amount() <= Math.min(booking.amount(), send.unbooked())) {
            put(booking.less(record.amount()));
            put(send.plusBooked(record.amount()));
        }
    }

    /** What was booked for it is open again, for the transaction that replaces it. */
    private void remove(OutsideSend send, WalletSendRecord record) {
        boolean wasToColdStorage = send.isTransfer() && send.sent() > 0;
        put(new OpenBooking(record.sequence(), record.epochMillis(), send.booked(), Hash256.ZERO, wasToColdStorage));
        put(send.removed());
    }

    /** What the first run declares was moved before this book began. */
    private void declareColdStorage(WalletSendRecord record) {
        long added = record.amount() - coldStorage;
        coldStorage = record.amount();
        if (added < 0) {
            bookings.values().removeIf(OpenBooking::isColdStorage);
        } else if (state.bootNumber != firstBoot) {
            put(new OpenBooking(record.sequence(), record.epochMillis(), added, Hash256.ZERO, true));
        }
    }

    private void put(OpenBooking booking) {
        if (booking.amount() > 0) {
            bookings.put(booking.sequence(), booking);
        } else {
            bookings.remove(booking.sequence());
        }
    }

    private void put(OutsideSend send) {
        OutsideSend before = sends.put(send.txid(), send);
        long charge = send.charged() - (before == null ? 0 : before.charged());
        if (charge != 0) {
            state.ledger.post(AccountTable.POOL, Bucket.PAYABLE, -charge);
            state.ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, charge);
        }
        if (sends.size() > MAX_ENTRIES) {
            sends.remove(nextToEvict().txid());
        }
    }

    private OutsideSend nextToEvict() {
        List<OutsideSend> all = sends();
        return all.stream().filter(old -> !old.isUnexplained()).findFirst().orElse(all.get(0));
    }

    /** Returns whether it has every transaction that was seen after this time, and room for another one. */
    public boolean keepsAllSince(long epochMillis) {
        return sends.size() < MAX_ENTRIES || nextToEvict().seenMillis() <= epochMillis;
    }

    /** Returns the transactions, oldest first. What {@code payout paid} has recorded of an outflow counts as booked. */
    public List<OutsideSend> sends() {
        Map<Hash256, Map<Integer, Long>> manual =
                sends.values().stream().anyMatch(send -> !send.isTransfer() && send.unbooked() > 0)
                        ? state.payments.paidByHand()
                        : Map.of();
        return sends.values().stream()
                .map(send -> withManualPayments(send, manual.getOrDefault(send.txid(), Map.of())))
                .toList();
    }

    /** The payees may have borne the fee, so that is left to the comparison of the totals. */
    private static OutsideSend withManualPayments(OutsideSend send, Map<Integer, Long> paid) {
        return paid.isEmpty() || send.isTransfer()
                ? send
                : send.plusBooked(
                        Math.min(send.unbooked(), paid.values().stream().reduce(send.fee(), Math::addExact)));
    }

    /** Returns the outflows that wait for the operator, oldest first. */
    public List<OutsideSend> unexplained() {
        return sends().stream().filter(OutsideSend::isUnexplained).toList();
    }

    /** Returns the outflows that are explained only for as long as the ledger remembers their manual payments. */
    public List<Hash256> explainedByManualPayments() {
        Set<Hash256> open = unexplained().stream().map(OutsideSend::txid).collect(Collectors.toSet());
        return sends.values().stream()
                .filter(send -> send.isUnexplained() && !open.contains(send.txid()))
                .map(OutsideSend::txid)
                .toList();
    }

    /** Returns the open bookings, oldest first. */
    public List<OpenBooking> bookings() {
        return List.copyOf(bookings.values());
    }

    /** Returns the time of the first start that kept this book. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Returns whether the latest start is that one, and an earlier version has run before it. */
    public boolean isFirstRunAfterUpgrade() {
        return wasUpgraded && state.bootNumber == firstBoot;
    }

    /** Returns the declared cold storage in base units. */
    public long coldStorage() {
        return coldStorage;
    }

    /** Returns the part of the declared cold storage that no transaction is matched with yet, in base units. */
    public long unmatchedColdStorage() {
        return Math.min(
                coldStorage,
                bookings.values().stream()
                        .filter(OpenBooking::isColdStorage)
                        .mapToLong(OpenBooking::amount)
                        .sum());
    }

    void write(StateWriter out) {
        out.putLong(firstBoot).putLong(sinceMillis).putBoolean(wasUpgraded).putLong(coldStorage);
        out.putAll(sends.values(), send -> send.write(out));
        out.putAll(bookings.values(), booking -> booking.write(out));
    }

    void read(StateReader in) {
        firstBoot = in.getLong();
        sinceMillis = in.getLong();
        wasUpgraded = in.getBoolean();
        coldStorage = in.getLong();
        in.getList(() -> OutsideSend.read(in)).forEach(send -> sends.put(send.txid(), send));
        in.getList(() -> OpenBooking.read(in)).forEach(this::put);
    }
}
