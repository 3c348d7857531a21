package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.chain.Address;
import io.otedama.error.PoolException;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.security.WorkerNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One amount of a manual payment. It is given for an account, or as {@code NAME:ADDRESS} for a named account's money that
 * went to that address. The latter is journaled as a transfer to the address and a payment of it, so that the wallet's
 * outputs can be compared with it exactly.
 *
 * @param name the account that is debited, as the operator wrote it
 * @param source that account's number; -1 if there is none
 * @param address the canonical address of {@code NAME:ADDRESS}; otherwise null
 * @param account the account that the payment is recorded for; -1 if there is none yet
 * @param amount the base units that were received
 */
record ManualPayee(String name, int source, @Nullable String address, int account, long amount) {

    /** @throws PoolException if a name is followed by something that is not an address */
    static List<ManualPayee> of(Map<String, Long> paid, PaymentLedger ledger) {
        Map<String, Integer> numbers = new HashMap<>();
        ledger.miners().forEach((account, name) -> numbers.put(name, account));
        Customers customers = ledger.query(Accounting::customers);
        List<ManualPayee> payees = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        paid.forEach((written, amount) -> {
            String text = numbers.containsKey(written) ? written : customers.asRegistered(written);
            int account =
                    numbers.getOrDefault(text, numbers.getOrDefault(WorkerNames.canonical(text, ledger.network()), -1));
            // An address may contain a colon too.
            String name = customers.asRegistered(text.substring(0, Math.max(0, text.indexOf(':'))));
            if (!seen.add(name + text.substring(Math.max(0, text.indexOf(':'))))) {
                throw new PoolException(
                        "nothing was booked: " + text + " is listed in two spellings. Write their sum once");
            }
            if (account >= 0 || !customers.isRegisteredName(name)) {
                payees.add(new ManualPayee(text, account, null, account, amount));
                return;
            }
            String typed = text.substring(name.length() + 1);
            String address = Address.tryParse(typed, ledger.network())
                    .map(Address::canonical)
                    .orElseThrow(() -> new PoolException("nothing was booked: " + typed + " is not an address of "
                            + ledger.network().name() + ". Write NAME:ADDRESS=AMOUNT"));
            payees.add(new ManualPayee(
                    name, numbers.getOrDefault(name, -1), address, numbers.getOrDefault(address, -1), amount));
        });
        return payees;
    }

    /** Returns the name of {@link #account}. */
    String accountName() {
        return address == null ? name : address;
    }
}
