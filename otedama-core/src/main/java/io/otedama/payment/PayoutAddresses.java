package io.otedama.payment;

import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.SplitTotals;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.payment.context.PaymentLedger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns credits into the amounts that the wallet will pay to addresses. */
final class PayoutAddresses {
    private record Credit(String name, @Nullable RegisteredAccount registered, long amount) {}

    private PayoutAddresses() {}

    /**
     * Leaves out the pool's accounts and names without an address. Blocks on the ledger.
     *
     * @param credits base units by account
     * @return positive amounts by address, with one spelling for each script
     */
    static Map<String, Long> of(Map<Integer, Long> credits, PaymentLedger ledger) {
        Network network = ledger.network();
        long nowMillis = ledger.clock().epochMillis();
        Map<ByteBuffer, String> spellings = new HashMap<>();
        Map<String, Long> amounts = new TreeMap<>();
        for (Credit credit : ledger.query(accounting -> ofMiners(credits, accounting))) {
            split(credit, network.rules().ticker(), nowMillis)
                    .forEach((name, amount) -> Address.tryParse(name, network)
                            .map(address -> spellings.computeIfAbsent(
                                    ByteBuffer.wrap(address.script()), script -> address.canonical()))
                            .ifPresent(address -> amounts.merge(address, amount, Math::addExact)));
        }
        return amounts;
    }

    private static List<Credit> ofMiners(Map<Integer, Long> credits, Accounting accounting) {
        List<Credit> found = new ArrayList<>();
        credits.forEach((account, amount) -> {
            int owner = accounting.ledger().owner(account);
            if (amount > 0 && accounting.accounts().isMiner(owner)) {
                String name = accounting.accounts().name(owner);
                found.add(new Credit(name, accounting.customers().find(name), amount));
            }
        });
        return found;
    }

    private static Map<String, Long> split(Credit credit, String ticker, long nowMillis) {
        RegisteredAccount account = credit.registered;
        if (account == null || account.isAddress()) {
            return Map.of(credit.name, credit.amount);
        }
        List<Payout.Part> payTo = inEffect(account, ticker, nowMillis);
        return payTo.isEmpty() ? Map.of() : new Split(payTo).divide(credit.amount, SplitTotals.NONE);
    }

    /** A thief's change must not earn an allowance while the owner can still undo it. */
    static List<Payout.Part> inEffect(RegisteredAccount account, String ticker, long nowMillis) {
        return account.pendingChange(ticker, nowMillis)
                .map(AddressChange::previous)
                .orElseGet(() -> account.settings().payout(ticker).payTo());
    }

    /** Returns an address as the signer knows it: by its script in hexadecimal, which has one spelling. */
    static String script(String address, Network network) {
        return Address.tryParse(address, network)
                .map(parsed -> Hex.encode(parsed.script()))
                .orElse(address);
    }
}
