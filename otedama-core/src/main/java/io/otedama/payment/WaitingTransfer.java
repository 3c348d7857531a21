package io.otedama.payment;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.UnpaidTransfers;
import io.otedama.annotation.Internal;
import io.otedama.ledger.Bucket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Money that a named account has transferred to an address, and that no payment includes.
 *
 * <p>A transfer that {@linkplain #isStopped is stopped} returns to its source before the address is paid. An address's
 * balance is therefore always payable as a whole, and the ledger needs no clock to tell whose money a payment took.
 *
 * @param amount base units
 */
@Internal
public record WaitingTransfer(RegisteredAccount source, String address, long amount) {
    /** Reads the ledger, on its thread. The amounts are limited to what each address's balance still has. */
    static List<WaitingTransfer> all(Accounting accounting) {
        List<WaitingTransfer> all = new ArrayList<>();
        Map<Integer, Long> taken = new HashMap<>();
        for (UnpaidTransfers.Part part : accounting.transfers().unpaid().waiting()) {
            long balance = accounting.ledger().balance(part.address(), Bucket.PAYABLE);
            long amount = Math.min(part.amount(), balance - taken.getOrDefault(part.address(), 0L));
            if (amount > 0) {
                taken.merge(part.address(), amount, Math::addExact);
                RegisteredAccount source =
                        accounting.customers().find(accounting.accounts().name(part.source()));
                all.add(new WaitingTransfer(
                        Objects.requireNonNull(source), accounting.accounts().name(part.address()), amount));
            }
        }
        return all;
    }

    /** Returns whether the source is on hold, is in its address delay, or no longer lists the address. */
    boolean isStopped(String ticker, long nowMillis) {
        return source.settings().held()
                || source.pendingChange(ticker, nowMillis).isPresent()
                || source.settings().payout(ticker).payTo().stream()
                        .noneMatch(part -> part.address().equals(address));
    }
}
