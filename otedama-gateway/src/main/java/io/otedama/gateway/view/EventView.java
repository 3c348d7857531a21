package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import io.otedama.event.PoolEvent;
import io.otedama.spi.PoolControl;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A pool event as the API returns it.
 *
 * @param id increases over time, also across restarts
 * @param at epoch milliseconds
 * @param details further fields, which depend on the type
 * @param account the account that the event concerns, which decides who may see the event or its names; otherwise empty
 */
public record EventView(
        long id,
        long at,
        String type,
        @JsonAnyGetter Map<String, Object> details,
        @JsonIgnore String account) {
    public static final String BLOCK_FOUND = "block-found";
    public static final String BLOCK_SUBMITTED = "block-submitted";
    public static final String BLOCK_STATUS = "block-status";
    public static final String MERGED_BLOCK = "merged-block";
    public static final String UPSTREAM_BLOCK = "upstream-block";
    public static final String SOURCE = "source";
    public static final String JOB = "job";
    public static final String STATE = "state";
    public static final String ALARM = "alarm";

    public static final String WORKER_SILENT = "worker-silent";
    public static final String WORKER_RESUMED = "worker-resumed";
    public static final String PAYOUT_ADDRESS_CHANGED = "payout-address-changed";

    private static final String WORKER = "worker";
    private static final String ACCOUNT = "account";
    private static final String TICKER = "ticker";

    /**
     * Returns whether anybody may see this type of event. The others name IP addresses or accounts. Alarms arrive
     * through {@link EventRing#onAlarm} instead.
     */
    public static boolean isPublic(PoolEvent event) {
        return changesBlocks(event)
                || event instanceof PoolEvent.BlockSubmitted
                || event instanceof PoolEvent.UpstreamBlock
                || event instanceof PoolEvent.SourceChanged
                || event instanceof PoolEvent.JobIssued
                || event instanceof PoolEvent.StateChanged;
    }

    /** Returns whether the event changes the block list of any coin. */
    public static boolean changesBlocks(PoolEvent event) {
        return event instanceof PoolEvent.BlockFound
                || event instanceof PoolEvent.BlockStatusChanged
                || event instanceof PoolEvent.MergedBlock;
    }

    static EventView of(long id, PoolEvent event) {
        Map<String, Object> details = new LinkedHashMap<>();
        String type;
        String account = "";
        if (event instanceof PoolEvent.BlockFound found) {
            type = BLOCK_FOUND;
            account = found.account();
            details.put("hash", found.hash().toString());
            details.put("height", found.height());
            details.put(WORKER, found.worker());
            details.put("value", found.coinbaseValue());
        } else if (event instanceof PoolEvent.BlockSubmitted submitted) {
            type = BLOCK_SUBMITTED;
            details.put("hash", submitted.hash().toString());
            details.put("height", submitted.height());
            details.put("accepted", submitted.accepted());
        } else if (event instanceof PoolEvent.BlockStatusChanged changed) {
            type = BLOCK_STATUS;
            details.put("hash", changed.hash().toString());
            details.put("height", changed.height());
            details.put("status", changed.status().name());
        } else if (event instanceof PoolEvent.MergedBlock block) {
            type = MERGED_BLOCK;
            details.put("chain", block.chain());
            details.put("hash", block.hash().toString());
            details.put("height", block.height());
            details.put("status", block.status());
            details.put("value", block.coinbaseValue());
        } else if (event instanceof PoolEvent.UpstreamBlock block) {
            type = UPSTREAM_BLOCK;
            details.put(SOURCE, block.source());
            details.put("hash", block.hash().toString());
            details.put("height", block.height());
        } else if (event instanceof PoolEvent.SourceChanged changed) {
            type = SOURCE;
            details.put(SOURCE, changed.source());
        } else if (event instanceof PoolEvent.JobIssued job) {
            type = JOB;
            details.put("jobId", job.jobId());
            details.put("height", job.height());
            details.put("newBlock", job.newBlock());
        } else {
            type = STATE;
            details.put("state", ((PoolEvent.StateChanged) event).state());
        }
        return new EventView(id, event.epochMillis(), type, details, account);
    }

    static EventView ofAccount(long id, PoolEvent.AccountEvent event) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put(ACCOUNT, event.account());
        String type;
        if (event instanceof PoolEvent.WorkerSilent silent) {
            type = WORKER_SILENT;
            details.put(WORKER, silent.worker());
            details.put("silentSince", silent.lastShareMillis());
        } else if (event instanceof PoolEvent.WorkerResumed resumed) {
            type = WORKER_RESUMED;
            details.put(WORKER, resumed.worker());
            details.put("silentSince", resumed.silentSinceMillis());
        } else {
            PoolEvent.PayoutAddressChanged changed = (PoolEvent.PayoutAddressChanged) event;
            type = PAYOUT_ADDRESS_CHANGED;
            details.put(TICKER, changed.ticker());
            details.put("addresses", changed.addresses());
            details.put("effectiveAt", changed.effectiveMillis());
        }
        return new EventView(id, event.epochMillis(), type, details, event.account());
    }

    static EventView of(long id, PoolControl.Alarm alarm) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("kind", alarm.kind());
        details.put("subject", alarm.subject());
        details.put("detail", alarm.detail());
        return new EventView(id, alarm.epochMillis(), ALARM, details, "");
    }

    /**
     * Returns the chain that the event concerns.
     *
     * @param primaryChain the pool's own chain, which is returned for events that name none
     */
    public String chain(String primaryChain) {
        return type.equals(MERGED_BLOCK) ? String.valueOf(details.get("chain")) : primaryChain;
    }

    /** Returns whether the event concerns this coin. Workers mine every coin. */
    public boolean concerns(CoinViews coin, String primaryChain) {
        return needsAccountCredential()
                ? !details.containsKey(TICKER) || coin.name().ticker().equals(details.get(TICKER))
                : chain(primaryChain).equals(coin.name().chain());
    }

    /** Returns whether only a credential for its {@link #account} may see the event, even if that account is public. */
    public boolean needsAccountCredential() {
        return details.containsKey(ACCOUNT);
    }

    /** Returns whether only the operator may see the event. That applies to alarms, because they accuse a miner. */
    public boolean isOperatorOnly() {
        return type.equals(ALARM);
    }

    /** Returns whether this is a job event, which occurs every half minute and which few clients want. */
    public boolean isJob() {
        return type.equals(JOB);
    }

    /** Returns a copy without the worker name. */
    public EventView withoutNames() {
        if (!details.containsKey(WORKER)) {
            return this;
        }
        Map<String, Object> redacted = new LinkedHashMap<>(details);
        redacted.remove(WORKER);
        return new EventView(id, at, type, redacted, "");
    }

    /** Returns whether the event belongs to the WebSocket's block topic. */
    public boolean isBlockEvent() {
        return type.startsWith("block-");
    }
}
