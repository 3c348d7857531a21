package io.otedama.pool.data.text;

import io.otedama.LedgerAudit;
import io.otedama.LedgerAudit.LateBlock;
import io.otedama.OfflineLedger;
import io.otedama.StoreAudit;
import io.otedama.pool.console.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code ledger verify} for one coin: whether its snapshots and query store match its journal.
 *
 * @param audit null if they do not match
 * @param store last journal record in the store; null without a store
 * @param difference the first mismatch that was found; null if there is none
 */
public record CoinVerdict(
        @Nullable LedgerAudit audit,
        @Nullable Long store,
        @Nullable String difference) {
    /**
     * Builds the verdict from an audit.
     *
     * @param store the query store that the audit compared; null if there was none
     */
    public static CoinVerdict of(LedgerAudit audit, @Nullable StoreAudit store) {
        return audit.storeDifference()
                .map(difference -> differs("store " + difference))
                .orElseGet(() -> new CoinVerdict(audit, store == null ? null : store.sequence(), null));
    }

    public static CoinVerdict differs(String difference) {
        return new CoinVerdict(null, null, difference);
    }

    public boolean isEqual() {
        return difference == null;
    }

    /** Returns whether every snapshot could be read and compared. */
    public boolean isReadable() {
        return audit == null || audit.unreadable().isEmpty();
    }

    /** Returns the verdict as text for the end of an output line. */
    public String text() {
        if (audit == null) {
            return String.valueOf(difference);
        }
        OfflineLedger ledger = audit.ledger();
        return "sequence=" + ledger.sequence()
                + " accounts=" + ledger.balances().size()
                + " shares=" + ledger.creditedShares()
                + " blocks=" + ledger.blocks().size()
                + " snapshots=" + audit.compared().size()
                + " digest=" + ledger.digest()
                + (store == null ? "" : " store=" + store);
    }

    /** Returns one line for each late block whose reward was not divided as it was earned. */
    public List<String> lateLines(String chain) {
        return late().stream()
                .map(block -> "late: " + Json.pairs(block) + (chain.isEmpty() ? "" : " chain=" + chain))
                .toList();
    }

    private List<Late> late() {
        List<LateBlock> late = audit == null ? List.of() : audit.late();
        return late.stream().map(Late::of).toList();
    }

    private record Late(String block, int height, long record, String fault) {
        static Late of(LateBlock block) {
            String fault = block.fault().name().toLowerCase(Locale.ROOT).replace('_', '-');
            return new Late(block.hash().toString(), block.height(), block.sequence(), fault);
        }
    }

    /** Returns the verdict as fields for JSON output. */
    public Map<String, Object> toJsonFields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("equal", isEqual());
        fields.put("difference", difference);
        if (audit != null) {
            OfflineLedger ledger = audit.ledger();
            fields.put("sequence", ledger.sequence());
            fields.put("accounts", ledger.balances().size());
            fields.put("shares", ledger.creditedShares());
            fields.put("blocks", ledger.blocks().size());
            fields.put("snapshots", audit.compared());
            fields.put("unreadable", audit.unreadable());
            fields.put("digest", ledger.digest().toString());
            fields.put("store", store);
            fields.put("late", late());
        }
        return fields;
    }
}
