package io.otedama.region;

import io.otedama.accounting.MergedBooks;
import io.otedama.accounting.RegionBook;
import io.otedama.internal.Plurals;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The regional health issues that a main pool's ledger shows, whichever servers are listed or running. Thread-safe. */
final class LedgerFindings {

    private final Set<String> listed;
    private final List<MergedBooks> removedCoins;
    private volatile List<String> unreviewedServers = List.of();
    private volatile List<String> uncreditedBlocks = List.of();

    LedgerFindings(MainLedger ledger, MainConfig config) {
        this.listed = config.servers().stream().map(MainConfig.Server::name).collect(Collectors.toSet());
        this.removedCoins = ledger.pipeline().merged().stream()
                .filter(coin -> ledger.mergedCoin(coin.chain()).isEmpty())
                .toList();
    }

    /** Call on the ledger's thread. */
    void refresh(RegionBook regions) {
        unreviewedServers = regions.unreviewedServers();
        uncreditedBlocks = removedCoins.stream()
                .flatMap(coin -> coin.books().blocks().list().stream()
                        .filter(block -> block.status() == BlockRecord.Status.FOUND
                                && block.origin().jobNumber() == BlockRecord.REMOTE_JOB
                                && block.foundMillis() > regions.lossAcceptedMillis())
                        .map(block -> block.hash() + " of " + coin.chain()))
                .toList();
    }

    @Nullable
    ComponentHealth restoreHealth() {
        String servers = unreviewedServers.stream()
                .map(name -> listed.contains(name) ? name : name + " (not in regions.servers)")
                .collect(Collectors.joining(", "));
        return servers.isEmpty()
                ? null
                : RegionIssue.RESTORE_UNREVIEWED.degraded(
                        "regional restore", "not reviewed since the restore: " + servers);
    }

    @Nullable
    ComponentHealth removedCoinHealth() {
        List<String> blocks = uncreditedBlocks;
        return blocks.isEmpty()
                ? null
                : RegionIssue.COIN_REMOVED.degraded(
                        "regional coins",
                        Plurals.count(blocks.size(), "block is", "blocks are") + " not credited, starting with "
                                + blocks.get(0));
    }
}
