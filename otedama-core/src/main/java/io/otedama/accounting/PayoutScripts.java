package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.Owner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The output scripts of accounts that are not addresses: at most one for each account of the ledger. Not thread-safe. */
public final class PayoutScripts {
    private final Map<String, Owner> byAccount = new LinkedHashMap<>();

    PayoutScripts() {}

    void set(Owner owner) {
        byAccount.remove(owner.account());
        if (owner.hasScript()) {
            byAccount.put(owner.account(), owner);
        }
    }

    /** Returns a copy, with the most recently changed last. */
    public List<Owner> list() {
        return List.copyOf(byAccount.values());
    }

    void write(StateWriter out) {
        out.putAll(byAccount.values(), owner -> out.putText(owner.account()).putBytes(owner.script()));
    }

    void read(StateReader in) {
        in.getList(() -> Owner.of(in.getText(), in.getBytes())).forEach(this::set);
    }
}
