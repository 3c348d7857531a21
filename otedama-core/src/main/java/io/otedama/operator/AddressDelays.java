package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which coins' payouts a change of an account delays, and until when. */
final class AddressDelays {
    private AddressDelays() {}

    /**
     * Returns the address changes that are pending once {@code next} replaces {@code stored}. Every change restarts the
     * delay, except a return to the addresses that were last in effect.
     */
    static Map<String, AddressChange> after(RegisteredAccount stored, Account next, long nowMillis, Duration delay) {
        Map<String, AddressChange> pending = new HashMap<>(stored.pendingChanges(nowMillis));
        Set<String> tickers = new HashSet<>(next.payouts().keySet());
        tickers.addAll(stored.settings().payouts().keySet());
        for (String ticker : tickers) {
            List<Payout.Part> before = stored.settings().payout(ticker).payTo();
            List<Payout.Part> after = next.payout(ticker).payTo();
            if (!after.equals(before)) {
                AddressChange running = pending.remove(ticker);
                List<Payout.Part> effective = running == null ? before : running.previous();
                if (!after.equals(effective)) {
                    pending.put(ticker, new AddressChange(effective, nowMillis + delay.toMillis()));
                }
            }
        }
        return pending;
    }
}
