package io.otedama.engine;

import static io.otedama.operation.Operation.LEDGER_EARNINGS;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.EarningsAccount;
import io.otedama.accounting.EarningsAccounts;
import io.otedama.internal.Log;
import io.otedama.spi.EarningsRecord;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Compares each upstream's {@code paysTo} with the ledger at a start, and decides whether its earnings account moves. */
final class UpstreamAddresses {
    private static final Log LOG = Log.of(UpstreamAddresses.class);

    private final Map<String, String> settings = new HashMap<>();

    UpstreamAddresses(Map<String, String> addressByName) {
        addressByName.forEach((name, address) -> settings.put(name.toLowerCase(Locale.ROOT), address));
    }

    /** Returns the record to journal for an upstream, and logs a change of its address. Call on the ledger's thread. */
    EarningsRecord complete(EarningsRecord record, String name, Accounting accounting) {
        if (!accounting.tracksRoutine()) {
            return record;
        }
        String upstream = name.toLowerCase(Locale.ROOT);
        EarningsAccounts accounts = accounting.earnings().index();
        String former =
                accounts.ofUpstream(upstream).map(EarningsAccount::address).orElse(record.address());
        if (accounts.canFollow(upstream, settings)) {
            LOG.info(
                    "Upstream {} now pays to {}, and its unsettled work has moved there. A payment to {} still counts if that"
                            + " address is in the pool's wallet; otherwise forward it to the new address",
                    name,
                    record.address(),
                    former);
            return record.forUpstream(upstream, former);
        }
        if (!former.equals(record.address())) {
            LOG.warn(
                    "Upstream {} now pays to {}, but its unsettled work stays with {}, because another upstream has used one of"
                            + " these addresses. Have it pay that work to the former address; {} lists the days",
                    name,
                    record.address(),
                    former,
                    LEDGER_EARNINGS.command());
        } else if (!accounting.earnings().addresses().contains(record.address())) {
            warnOfUnnamedWork(name, accounts);
        }
        return record.forUpstream(upstream, "");
    }

    private void warnOfUnnamedWork(String name, EarningsAccounts accounts) {
        accounts.withoutUpstream().stream()
                .filter(account -> !settings.containsValue(account.address())
                        && !account.unsettledDays().isEmpty())
                .forEach(account -> LOG.warn(
                        "The unsettled work for {} stays with that address, because the ledger does not name its upstream."
                                + " If that is {}, have it pay that work there; {} lists the days",
                        account.address(),
                        name,
                        LEDGER_EARNINGS.command()));
    }
}
