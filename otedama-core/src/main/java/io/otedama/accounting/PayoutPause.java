package io.otedama.accounting;

import static io.otedama.operation.Operation.PAYOUT_RELEASE;

import io.otedama.chain.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why one coin's payouts are paused: by the operator, or by {@link SafetyHold}s on top of that. One release ends both.
 *
 * <p>The journal and the ledger state have one text for it, which only this class reads and writes. The pool's pause begins
 * with a mark, then lists its holds, and ends with the operator's reason. A hold counts only at its place in that list, and a
 * reason that begins like a mark or a hold is stored after a space. Immutable.
 *
 * @param isByPool whether the pool has placed it, possibly for a hold that this version does not know
 * @param holds the latest first
 * @param reason the free text, which may be blank; empty if there are only holds
 */
public record PayoutPause(boolean isByPool, List<SafetyHold> holds, Optional<String> reason) {
    private static final String MARK = "[pool] ";
    private static final String EARLIER = ". Payouts were already paused";
    private static final String COLON = ": ";

    public PayoutPause {
        holds = List.copyOf(holds);
    }

    public static PayoutPause byOperator(String reason) {
        return new PayoutPause(false, List.of(), Optional.of(reason));
    }

    /** Returns the pause that places a hold, and keeps the reasons of an earlier one. */
    public static PayoutPause byPool(SafetyHold hold, Optional<PayoutPause> earlier) {
        return new PayoutPause(
                true,
                Stream.concat(Stream.of(hold), earlier.stream().flatMap(pause -> pause.holds.stream()))
                        .toList(),
                earlier.flatMap(PayoutPause::reason));
    }

    /** Returns the pause that the ledger has. Thread-safe. */
    public static Optional<PayoutPause> of(Accounting accounting) {
        return accounting.payments().hold().map(PayoutPause::decode);
    }

    static PayoutPause decode(String stored) {
        if (!stored.startsWith(MARK)) {
            return byOperator(unescape(stored));
        }
        List<SafetyHold> holds = new ArrayList<>();
        String rest = stored.substring(MARK.length());
        for (Optional<SafetyHold> hold = SafetyHold.atStartOf(rest);
                hold.isPresent();
                hold = SafetyHold.atStartOf(rest)) {
            holds.add(hold.get());
            int end = rest.indexOf(EARLIER);
            if (end < 0) {
                return new PayoutPause(true, holds, Optional.empty());
            }
            rest = rest.substring(Math.min(rest.length(), end + EARLIER.length() + COLON.length()));
        }
        return new PayoutPause(true, holds, Optional.of(unescape(rest)));
    }

    /** Returns the text for {@code PaymentNoteRecord.payoutsHeld}. */
    public String encode() {
        return (isByPool ? MARK : "") + join(SafetyHold::stored, reason.map(PayoutPause::escape));
    }

    private static String escape(String reason) {
        return needsEscape(reason) ? " " + reason : reason;
    }

    private static String unescape(String stored) {
        return stored.startsWith(" ") && needsEscape(stored) ? stored.substring(1) : stored;
    }

    private static boolean needsEscape(String reason) {
        String text = reason.stripLeading();
        return text.startsWith(MARK) || SafetyHold.atStartOf(text).isPresent();
    }

    /** Describes it as the end of the sentence "payouts are …". */
    public String describe(Network chain) {
        String reasons = join(hold -> hold.describe(chain), reason);
        return isByPool
                ? "on hold until " + PAYOUT_RELEASE.command().coin(chain) + COLON + reasons
                : "held by the operator" + afterColon(reasons);
    }

    private String join(Function<SafetyHold, String> wording, Optional<String> lastReason) {
        return holds.isEmpty()
                ? lastReason.orElse("")
                : holds.stream().map(wording).collect(Collectors.joining(EARLIER + COLON))
                        + lastReason.map(text -> EARLIER + afterColon(text)).orElse("");
    }

    private static String afterColon(String text) {
        return text.isBlank() ? "" : COLON + text;
    }
}
