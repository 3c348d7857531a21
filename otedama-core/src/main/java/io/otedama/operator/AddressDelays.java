package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.internal.DelayTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which coins' payouts a change of an account delays, and until when. */
final class AddressDelays {
    /** Outlasts greylisting. A warning may take this long, but at most a tenth of the delay, without moving its end. */
    private static final Duration PROMPT_WARNING = Duration.ofMinutes(15);

    private AddressDelays() {}

    /**
     * Returns the address changes that are pending once {@code next} replaces {@code stored}. Every change restarts the
     * delay, except a return to the addresses that were last in effect.
     *
     * @param isRestored whether {@code stored} may be older than what was last in effect. A delay that is still running
     *     shows that it is not, because no later change can have taken effect yet
     */
    static Map<String, AddressChange> after(
            RegisteredAccount stored, Account next, DelayTime now, Duration delay, boolean isRestored) {
        Map<String, AddressChange> pending = new HashMap<>(stored.pendingChanges(now.earliestMillis()));
        for (String ticker : changedCoins(stored.settings(), next)) {
            AddressChange running = pending.remove(ticker);
            List<Payout.Part> effective =
                    running == null ? stored.settings().payout(ticker).payTo() : running.previous();
            boolean isReversible = running == null
                    ? !isRestored
                    : isStillReversible(running, stored.awaitsWarning(ticker), now, isRestored);
            if (!isReversible || !next.payout(ticker).payTo().equals(effective)) {
                pending.put(ticker, new AddressChange(effective, now.latestMillis() + delay.toMillis(), isReversible));
            }
        }
        return pending;
    }

    /** If the clocks disagree on whether the delay has ended, it is unknown which addresses were last in effect. */
    private static boolean isStillReversible(
            AddressChange change, boolean awaitsWarning, DelayTime now, boolean isRestored) {
        return change.reversible() && (change.isPending(now.latestMillis()) || (awaitsWarning && !isRestored));
    }

    /** Returns a change whose warning is delivered now: with a new delay if that is late, so that the customer has time to object. */
    static AddressChange afterWarning(AddressChange change, DelayTime now, Duration delay, boolean isRestored) {
        long endMillis = now.latestMillis() + delay.toMillis();
        long promptMs = Math.min(PROMPT_WARNING.toMillis(), delay.toMillis() / 10);
        return delay.isZero() || endMillis - change.effectiveMillis() <= promptMs
                ? change
                : new AddressChange(change.previous(), endMillis, isStillReversible(change, true, now, isRestored));
    }

    /**
     * Returns the tickers of the {@code pending} changes that wait for their warning once {@code next} replaces {@code stored}.
     *
     * @param hasContacts whether there is somebody to warn of a new address
     */
    static Set<String> unwarned(RegisteredAccount stored, Account next, Set<String> pending, boolean hasContacts) {
        List<String> changed = changedCoins(stored.settings(), next);
        return pending.stream()
                .filter(ticker -> changed.contains(ticker)
                        ? hasContacts && !next.payout(ticker).payTo().isEmpty()
                        : stored.awaitsWarning(ticker))
                .collect(Collectors.toSet());
    }

    /** Returns the tickers of the coins whose payout addresses or parts differ, in alphabetical order. */
    static List<String> changedCoins(Account before, Account after) {
        return Stream.concat(before.payouts().keySet().stream(), after.payouts().keySet().stream())
                .distinct()
                .filter(ticker -> !before.payout(ticker)
                        .payTo()
                        .equals(after.payout(ticker).payTo()))
                .sorted()
                .toList();
    }
}
