package io.otedama.engine;

import io.otedama.accounting.Accounting;
import io.otedama.pipeline.BackupWait;
import io.otedama.pipeline.BooksGate;
import io.otedama.security.Guard;
import io.otedama.spi.BanDecisionRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.ShareJournal;
import java.time.Duration;

/**
 * Keeps the bans that the operator adds or lifts in the journal, so that they survive a failover and a lost disk. A change
 * applies before it is stored, because an overload is when a ban is needed most. Thread-safe.
 */
final class OperatorBans {
    private final Guard guard;
    private final Runnable saveGuard;
    private final BooksGate gate;
    private final PoolClock clock;

    /** False if only this host has the journal, and while a cluster node runs a version that cannot read the record. */
    private final boolean isJournaled;

    /**
     * Applies the decisions that the guard's store lacks. Call after that has been loaded, and before the first miner connects.
     */
    OperatorBans(Guard guard, Runnable saveGuard, ShareJournal journal, BooksGate gate, PoolClock clock) {
        this.guard = guard;
        this.saveGuard = saveGuard;
        this.gate = gate;
        this.clock = clock;
        boolean isCopied = journal.isReplicated()
                || JournalBackup.isTarget(journal.backup().location());
        this.isJournaled = isCopied && gate.ask(Accounting::tracksFunds);

        long applied = guard.lastDecision();
        for (var decision :
                gate.ask(accounting -> accounting.registry().banDecisions().after(applied))) {
            guard.applyDecision(decision.sequence(), decision.network(), decision.ban());
        }
    }

    /** See {@link io.otedama.spi.PoolControl#ban}. */
    Ban ban(String network, Duration duration, String reason) {
        Ban ban;
        synchronized (this) {
            ban = guard.ban(network, duration, reason);
            store(BanDecisionRecord.banned(ban));
        }
        BackupWait.await(gate.journal(), BackupWait.RECORDED);
        return ban;
    }

    /** See {@link io.otedama.spi.PoolControl#unban}. */
    boolean unban(String network) {
        synchronized (this) {
            if (!guard.unban(network)) {
                return false;
            }
            store(BanDecisionRecord.lifted(clock.epochMillis(), guard.canonical(network)));
        }
        BackupWait.await(gate.journal(), BackupWait.RECORDED);
        return true;
    }

    private void store(BanDecisionRecord decision) {
        try {
            if (isJournaled) {
                guard.applyDecision(
                        gate.write(decision), decision.network(), decision.ban().orElse(null));
            }
        } finally {
            saveGuard.run();
        }
    }
}
