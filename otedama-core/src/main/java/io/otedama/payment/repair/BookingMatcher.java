package io.otedama.payment.repair;

import io.otedama.accounting.OpenBooking;
import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which wallet transaction each of the operator's bookings stands for. A booking may come before or after its
 * transaction, and need not name it. The rules go from the strongest evidence to the weakest, and expire. None lets a booking
 * cover a smaller outflow, which may be a theft.
 */
public final class BookingMatcher {
    /** A wallet may date a transaction by its block, whose time can be this far from the pool's clock. */
    static final Duration CLOCK_SLACK = Duration.ofHours(2);

    /** How far apart a booking and a transaction may be if their amounts agree. */
    private static final Duration SAME_AMOUNT = Duration.ofDays(30);

    /** The same for any other amounts. An outflow can also be booked at any later time. */
    private static final Duration ANY_AMOUNT = Duration.ofDays(1);

    private final Set<Hash256> known;
    private final BiPredicate<OpenBooking, OutsideSend> mayMean;
    private final List<OutsideSend> sends;
    private final List<OpenBooking> bookings;
    private final List<Match> matches = new ArrayList<>();

    /**
     * @param send as it was before this match
     * @param amount base units
     */
    public record Match(OutsideSend send, OpenBooking booking, long amount) {}

    private BookingMatcher(
            List<OutsideSend> all, List<OpenBooking> open, BiPredicate<OpenBooking, OutsideSend> mayMean) {
        this.mayMean = mayMean;
        known = all.stream()
                .filter(send -> !send.isRemoved())
                .map(OutsideSend::txid)
                .collect(Collectors.toSet());
        sends = new ArrayList<>(all);
        sends.removeIf(send -> send.unbooked() == 0);
        sends.sort(Comparator.comparing(send -> !send.isUnexplained()));
        bookings = new ArrayList<>(open);
    }

    /** Returns the matches between transactions and bookings, both of which are given oldest first. */
    public static List<Match> match(List<OutsideSend> sends, List<OpenBooking> bookings) {
        return match(sends, bookings, (booking, send) -> false);
    }

    /** @param mayMean whether a booking that names an unknown transaction may stand for this one instead of waiting for that */
    static List<Match> match(
            List<OutsideSend> sends, List<OpenBooking> bookings, BiPredicate<OpenBooking, OutsideSend> mayMean) {
        BookingMatcher matcher = new BookingMatcher(sends, bookings, mayMean);
        matcher.apply(BookingMatcher::names);
        matcher.apply((booking, send) -> booking.amount() == send.unbooked() && isInTime(booking, send, SAME_AMOUNT));
        matcher.apply(BookingMatcher::fits);
        matcher.apply((booking, send) -> send.isTransfer() && matcher.namesUnknown(booking));
        List.copyOf(matcher.bookings).forEach(matcher::applyToAll);
        return matcher.matches;
    }

    private void apply(BiPredicate<OpenBooking, OutsideSend> rule) {
        for (int b = 0; b < bookings.size(); b++) {
            for (int s = 0; s < sends.size(); s++) {
                OpenBooking booking = bookings.get(b);
                OutsideSend send = sends.get(s);
                long amount = Math.min(booking.amount(), booking.isColdStorage() ? send.storable() : send.unbooked());
                if (amount > 0 && rule.test(booking, send) && (!namesUnknown(booking) || mayMean.test(booking, send))) {
                    matches.add(new Match(send, booking, amount));
                    bookings.set(b, booking.less(amount));
                    sends.set(s, send.plusBooked(amount));
                }
            }
        }
    }

    /**
     * Matches a booking with the unexplained outflows if they use it up, or with those and the recent transfers' fees if it is exactly
     * their total. A larger booking may be for a withdrawal that is still to come.
     */
    private void applyToAll(OpenBooking booking) {
        Predicate<OutsideSend> isOutflow = send -> send.isUnexplained() && isInTime(booking, send, ANY_AMOUNT);
        Predicate<OutsideSend> isAny = isOutflow.or(send -> send.isTransfer() && isInTime(booking, send, ANY_AMOUNT));
        if (!namesUnknown(booking)
                && (booking.amount() <= unbooked(isOutflow) || booking.amount() == unbooked(isAny))) {
            apply((other, send) -> other.sequence() == booking.sequence() && isAny.test(send));
        }
    }

    private long unbooked(Predicate<OutsideSend> filter) {
        return sends.stream().filter(filter).mapToLong(OutsideSend::unbooked).sum();
    }

    private boolean namesUnknown(OpenBooking booking) {
        return !booking.txid().equals(Hash256.ZERO) && !known.contains(booking.txid());
    }

    static boolean names(OpenBooking booking, OutsideSend send) {
        return booking.txid().equals(send.txid());
    }

    /** Whether the booking is for what the transaction sent, with or without its fee, which may have been bumped since. */
    static boolean fits(OpenBooking booking, OutsideSend send) {
        return send.sent() > 0
                && booking.amount() >= send.sent()
                && booking.amount() <= send.unbooked()
                && isInTime(booking, send, SAME_AMOUNT);
    }

    /** Like {@link #fits}, for the total of these transactions and that of the bookings which may stand for them. */
    static boolean fitTogether(List<OpenBooking> bookings, List<OutsideSend> sends) {
        long booked = bookings.stream()
                .filter(booking -> sends.stream()
                        .anyMatch(send -> names(booking, send)
                                || (booking.txid().equals(Hash256.ZERO) && isInTime(booking, send, ANY_AMOUNT))))
                .mapToLong(OpenBooking::amount)
                .sum();
        return booked > 0
                && booked >= sends.stream().mapToLong(OutsideSend::sent).sum()
                && booked <= sends.stream().mapToLong(OutsideSend::total).sum();
    }

    private static boolean isInTime(OpenBooking booking, OutsideSend send, Duration limit) {
        long leadMillis = send.sentMillis() - booking.epochMillis();
        if (booking.isOfGap() && leadMillis > CLOCK_SLACK.toMillis()) {
            return false;
        }
        // Nobody knows a fee long before its transaction.
        return send.isTransfer()
                ? leadMillis <= ANY_AMOUNT.toMillis() && -leadMillis <= limit.toMillis()
                : leadMillis <= limit.toMillis();
    }
}
