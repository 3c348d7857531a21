package io.otedama.coin;

import io.otedama.chain.Hash256;
import io.otedama.funds.AuditedCoin;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.FutureResults;
import io.otedama.spi.WalletReceipt;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Dates the rewards that the funds check finds in the wallet and not in the ledger. */
final class LackedRewards {
    /** Covers the hour after which a backup is stale anyway. */
    private static final int DEPTH = 4_000;

    private static final String NO_RESPONSE = "the wallet did not respond";

    private LackedRewards() {}

    /** Blocks on the wallet. */
    static List<WalletReceipt> list(AuditedCoin coin, FundsAudit audit) {
        var unused = FutureResults.await(audit.request(), NO_RESPONSE);
        Set<Hash256> blocks = new HashSet<>(audit.unbookedRewards().keySet());
        coin.ledger()
                .ask(ledger -> List.copyOf(ledger.recoveredRewards().list()))
                .forEach(reward -> blocks.add(reward.block()));
        if (blocks.isEmpty()) {
            return List.of();
        }
        return FutureResults.await(audit.listRewards(DEPTH), NO_RESPONSE).stream()
                .filter(receipt -> blocks.contains(receipt.block()))
                .toList();
    }
}
