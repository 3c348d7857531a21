package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares what each address received on the chain with what it earned. It reads only the daemon, never the pool's ledger.
 *
 * <p>Restoring a backup loses the shares since then, unless they had been paid. Whether a payment that was unconfirmed at the
 * restore will arrive is open, so from then on an address is entitled to an amount between two bounds.
 */
final class PayoutOracle {
    /** Base units that the schemes may lose or carry over by rounding. */
    private static final long ROUNDING = 1_000;

    private final LitecoinNode node;
    private final int firstHeight;
    private final boolean paysPerShare;
    private final Set<String> withdrawals = new HashSet<>();
    private final Map<String, JsonNode> blocks = new HashMap<>();
    private Entitlements entitlements = new Entitlements(List.of(), Map.of(), Map.of());

    private record Earning(String address, String block, long units) {}

    /** The earnings in the ledger, and the lower and upper bounds of what lost earnings add to them. */
    record Entitlements(List<Earning> earnings, Map<String, Long> atLeast, Map<String, Long> atMost) {}

    PayoutOracle(LitecoinNode node, boolean paysPerShare) {
        this.node = node;
        this.firstHeight = node.height() + 1;
        this.paysPerShare = paysPerShare;
    }

    /**
     * Every share is a block here, and counts for half of the network's difficulty. It earns half the subsidy under PPS, and the
     * whole reward under PPLNS with a window smaller than one share.
     */
    void onShare(String address, String block) {
        JsonNode stats = node.call("getblockstats", block, List.of("subsidy"));
        long reward = block(block)
                .path("tx")
                .get(0)
                .path("vout")
                .valueStream()
                .mapToLong(output -> LitecoinWallet.units(output.path("value")))
                .sum();
        List<Earning> earnings = new ArrayList<>(entitlements.earnings());
        earnings.add(
                new Earning(address, block, paysPerShare ? stats.path("subsidy").asLong() / 2 : reward));
        entitlements = new Entitlements(earnings, entitlements.atLeast(), entitlements.atMost());
    }

    /** Records an operator withdrawal, which is not a payout even if someone later mines to that address. */
    void onWithdrawal(String txid) {
        withdrawals.add(txid);
    }

    Entitlements backup() {
        return entitlements;
    }

    /**
     * @param safeDepth confirmations that no reorganisation undoes
     * @param unconfirmed base units by address in the wallet's transactions that may yet confirm
     */
    void onRestore(Entitlements backup, int safeDepth, Map<String, Long> unconfirmed) {
        Map<String, Long> atLeast = new HashMap<>();
        Map<String, Long> atMost = new HashMap<>();
        Map<String, Long> safe = received(safeDepth);
        Map<String, Long> confirmed = received(1);
        for (String address : addresses()) {
            long earnedInBackup = earned(backup, address);
            long sent = confirmed.getOrDefault(address, 0L) + unconfirmed.getOrDefault(address, 0L);
            atLeast.put(
                    address,
                    Math.max(
                            backup.atLeast().getOrDefault(address, 0L),
                            safe.getOrDefault(address, 0L) - earnedInBackup));
            atMost.put(
                    address,
                    Math.max(
                            backup.atMost().getOrDefault(address, 0L),
                            Math.min(sent, maxEntitlement(address)) - earnedInBackup));
        }
        entitlements = new Entitlements(backup.earnings(), atLeast, atMost);
    }

    void assertNobodyIsOverpaid() {
        Map<String, Long> received = received(1);
        for (String address : addresses()) {
            assertThat(received.getOrDefault(address, 0L))
                    .as("received by %s", address)
                    .isLessThanOrEqualTo(maxEntitlement(address) + ROUNDING);
        }
    }

    /** Returns the base units per address that are earned but not yet confirmed. */
    Map<String, Long> unpaid() {
        Map<String, Long> received = received(1);
        Map<String, Long> unpaid = new HashMap<>();
        for (String address : addresses()) {
            long minEntitlement =
                    earned(entitlements, address) + entitlements.atLeast().getOrDefault(address, 0L);
            unpaid.put(address, minEntitlement - received.getOrDefault(address, 0L));
        }
        unpaid.values().removeIf(units -> units <= ROUNDING);
        return unpaid;
    }

    private Set<String> addresses() {
        Set<String> all = new HashSet<>(entitlements.atMost().keySet());
        entitlements.earnings().forEach(earning -> all.add(earning.address()));
        return all;
    }

    private long maxEntitlement(String address) {
        return earned(entitlements, address) + entitlements.atMost().getOrDefault(address, 0L);
    }

    private long earned(Entitlements source, String address) {
        return source.earnings().stream()
                .filter(earning -> earning.address().equals(address))
                .filter(earning -> paysPerShare
                        || node.call("getblockheader", earning.block())
                                        .path("confirmations")
                                        .asInt()
                                > 0)
                .mapToLong(Earning::units)
                .sum();
    }

    private Map<String, Long> received(int confirmations) {
        Map<String, Long> received = new HashMap<>();
        JsonNode block = block(node.tip());
        for (int depth = 1; block.path("height").asInt() >= firstHeight; depth++) {
            for (JsonNode transaction : block.path("tx")) {
                if (depth >= confirmations
                        && !withdrawals.contains(transaction.path("txid").asText())) {
                    transaction
                            .path("vout")
                            .forEach(output -> received.merge(
                                    output.path("scriptPubKey")
                                            .path("addresses")
                                            .path(0)
                                            .asText(),
                                    LitecoinWallet.units(output.path("value")),
                                    Long::sum));
                }
            }
            block = block(block.path("previousblockhash").asText());
        }
        return received;
    }

    private JsonNode block(String hash) {
        return blocks.computeIfAbsent(hash, unknown -> node.call("getblock", hash, 2));
    }
}
