package io.otedama.pool.run;

import io.otedama.chain.CoinUnit;
import io.otedama.event.BuiltInListener;
import io.otedama.event.PoolEvent;
import io.otedama.internal.Log;
import io.otedama.security.RepeatLog;
import java.time.Instant;
import java.util.function.Supplier;

/** Logs blocks, first logins, bans, alarms and changes of payout addresses. Runs on the pool's event thread. */
public final class EventLog implements BuiltInListener {
    private static final Log LOG = Log.of(EventLog.class);

    private final RepeatLog repeatLog = new RepeatLog(LOG);
    private final LoginLog logins = new LoginLog(LOG);

    private final Supplier<CoinUnit> unit;

    /**
     * Creates the log.
     *
     * @param unit supplies the unit of the primary coin; called only after a block has been found
     */
    public EventLog(Supplier<CoinUnit> unit) {
        this.unit = unit;
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.BlockFound found) {
            LOG.atInfo()
                    .addKeyValue("worker", found.worker())
                    .addKeyValue("block", found.hash())
                    .addKeyValue("value", unit.get().format(found.coinbaseValue()))
                    .log("found block {}", found.height());
        } else if (event instanceof PoolEvent.BlockSubmitted submitted && !submitted.accepted()) {
            LOG.atWarn()
                    .addKeyValue("block", submitted.hash())
                    .addKeyValue("answers", submitted.answers())
                    .log("No node accepted block {}", submitted.height());
        } else if (event instanceof PoolEvent.BlockStatusChanged changed) {
            LOG.atInfo()
                    .addKeyValue("block", changed.hash())
                    .addKeyValue("status", changed.status())
                    .log("block {} is {}", changed.height(), changed.status());
        } else if (event instanceof PoolEvent.MergedBlock block) {
            LOG.atInfo()
                    .addKeyValue("block", block.hash())
                    .addKeyValue("status", block.status())
                    .log("{} block {} is {}", block.chain(), block.height(), block.status());
        } else if (event instanceof PoolEvent.JobIssued job && job.newBlock()) {
            LOG.info("mining block {}", job.height());
        } else if (event instanceof PoolEvent.MinerLoggedIn login) {
            logins.onLogin(login);
        } else if (event instanceof PoolEvent.PayoutAddressChanged changed) {
            LOG.atInfo()
                    .addKeyValue("account", changed.account())
                    .addKeyValue("addresses", changed.addresses())
                    .addKeyValue("effective", Instant.ofEpochMilli(changed.effectiveMillis()))
                    .log("{} payout addresses changed", changed.ticker());
        } else {
            logAlarmOrBan(event);
        }
    }

    private void logAlarmOrBan(PoolEvent event) {
        if (event instanceof PoolEvent.Alarm alarm) {
            LOG.atWarn()
                    .addKeyValue("kind", alarm.kind())
                    .addKeyValue("subject", alarm.subject())
                    .log("alarm: {}", alarm.detail());
        } else if (event instanceof PoolEvent.Banned banned) {
            repeatLog.warn(
                    "banned " + banned.network(),
                    "banned " + RepeatLog.clean(banned.network()) + " until "
                            + Instant.ofEpochMilli(banned.untilMillis()) + ": " + banned.reason());
        } else if (event instanceof PoolEvent.BanLifted lifted) {
            LOG.atInfo().addKeyValue("network", lifted.network()).log("Ban lifted");
        }
    }
}
