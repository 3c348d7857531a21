package io.otedama.operator;

import io.otedama.chain.Network;
import io.otedama.operation.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A manual ledger entry together with its rules, for a running and for a stopped pool. Run it through an {@code
 * OperatorLedger}. If the ledger does not permit the entry, both methods throw {@link io.otedama.error.PoolException}
 * with the reason and the remedy.
 *
 * <p>Commands send an action to a running pool as JSON, so it must be a record in this package whose components are
 * plain values. So must its report, which may also be in an exported package.
 *
 * @param <R> the report of the entry's effect
 */
public interface OperatorAction<R> {
    /** Checks the entry and returns the effect that it would have now. Writes nothing. */
    R preview(CoinLedger ledger);

    /** Checks the entry and writes it. Its records are durable on return. */
    R apply(CoinLedger ledger);

    /** Returns whether applying this again would take effect again, so that a caller cannot retry it after a failure. */
    default boolean countsEachTime() {
        return false;
    }

    /** Returns the operation that this performs; null if it changes nothing, and so stays out of the activity log. */
    default @Nullable Operation operation() {
        return null;
    }

    /** Returns whether this must wait for other actions, and they for it, so that two never spend the same balance. */
    default boolean takesTurns() {
        return true;
    }

    /** Returns the arguments for the activity log, with amounts in coins and without secrets. */
    default String describeArguments(Network chain) {
        return "";
    }

    /** Returns what the action has done for the activity log, if its arguments do not show that. */
    default String describeResult(R report) {
        return "";
    }
}
