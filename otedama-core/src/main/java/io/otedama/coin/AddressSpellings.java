package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.JoinRecord;
import java.util.ArrayList;
import java.util.List;

/** Accounts whose names are addresses as somebody typed them, while the pool had no payouts: each joins that of the one spelling. */
final class AddressSpellings {
    private static final int MAX_RECORD_BYTES = 1_024;
    private static final String REASON = "another spelling of the address";

    private AddressSpellings() {}

    /** The records to write. */
    static List<JoinRecord> joins(Accounting books, Network chain, long nowMillis) {
        List<JoinRecord> joins = new ArrayList<>();
        for (int account = AccountTable.FIRST_MINER; account < books.accounts().size(); account++) {
            String name = books.accounts().name(account);
            String canonical =
                    Address.tryParse(name, chain).map(Address::canonical).orElse(name);
            if (!canonical.equals(name) && books.ledger().owner(account) == account) {
                joins.add(new JoinRecord()
                        .encode(LittleEndian.bytes(MAX_RECORD_BYTES), nowMillis, name, canonical, REASON));
            }
        }
        return joins;
    }
}
