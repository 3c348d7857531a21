package io.otedama.operator;

import static io.otedama.operation.Operation.ACCOUNT_RESUME;

import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.internal.DelayTime;
import io.otedama.pipeline.BooksGate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a pool's configuration against which customer accounts are checked. An account spans all coins.
 *
 * @param coins the primary coin, then the merge-mined coins
 * @param addressDelay how long a change of payout addresses suspends that coin's payouts for the account
 * @param events receives the events that a change causes
 * @param rejectsNames whether the settings are known to let nobody log in with an account's name
 * @param delayTime null if only the pool's own clock is known
 * @param regionalServers the names in the settings of a running main pool, of which the ledger may lack some
 */
public record AccountScope(
        List<Coin> coins,
        Duration addressDelay,
        Consumer<PoolEvent> events,
        boolean rejectsNames,
        OwnerLimits owners,
        @Nullable Supplier<DelayTime> delayTime,
        List<String> regionalServers) {
    /** Creates a scope whose changes publish no events, as in a stopped pool. */
    public AccountScope(List<Coin> coins, Duration addressDelay) {
        this(coins, addressDelay, event -> {}, false, OwnerLimits.ofStoppedPool(false), null, List.of());
    }

    /**
     * One mined coin.
     *
     * @param poolAddresses the pool's own address and those that upstreams pay to, in any spelling
     */
    public record Coin(Network chain, BooksGate gate, boolean hasWallet, Set<String> poolAddresses) {
        String ticker() {
            return chain.rules().ticker();
        }

        boolean isSuspendedAfterRestore() {
            return gate.ask(accounting -> accounting.transfers().isSuspended(accounting.restoreStatus()));
        }
    }

    /** Returns whether any coin's transfers wait for the operator to repeat the changes that a backup lacks. */
    boolean isSuspendedAfterRestore() {
        return coins.stream().anyMatch(Coin::isSuspendedAfterRestore);
    }

    /** @throws PoolException unless owner's links can be issued and used now */
    OwnerLimits requireSelfService() {
        if (!owners.policy().selfService()) {
            throw new PoolException("self-service is off. The operator can allow it with accounts.selfService");
        }
        if (isSuspendedAfterRestore()) {
            throw new PoolException(
                    "self-service is suspended, because the pool was restored from a backup. The operator must run "
                            + ACCOUNT_RESUME.command() + ", and then issue new owner's links");
        }
        return owners;
    }

    Optional<Coin> coin(String ticker) {
        return coins.stream()
                .filter(coin -> coin.ticker().equalsIgnoreCase(ticker))
                .findFirst();
    }

    List<String> tickers() {
        return coins.stream().map(Coin::ticker).toList();
    }
}
