package io.otedama.offline;

import io.otedama.account.AccountPolicy;
import io.otedama.chain.Network;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of a stopped pool against which changes to its customer accounts are checked.
 *
 * @param coins the coin whose ledger is used, then the pool's other coins
 * @param rejectsNames whether the settings are known to let nobody log in with an account's name
 */
public record AccountSetup(List<Coin> coins, Duration addressDelay, boolean rejectsNames, boolean selfService) {
    /** Creates a setup without self-service. */
    public AccountSetup(List<Coin> coins, Duration addressDelay) {
        this(coins, addressDelay, false, false);
    }

    /**
     * One coin of the pool.
     *
     * @param poolAddresses the pool's own address and those that upstreams pay to
     */
    public record Coin(Network chain, boolean hasWallet, Set<String> poolAddresses) {
        /** Returns a coin that the settings do not describe. It has no wallet, so it takes no payout addresses. */
        public static Coin unconfigured(Network chain) {
            return new Coin(chain, false, Set.of());
        }
    }

    /** Returns the setup for an action that changes no account, and so needs no settings. */
    public static AccountSetup unconfigured(Network chain) {
        return new AccountSetup(
                List.of(Coin.unconfigured(chain)), AccountPolicy.defaults().addressDelay());
    }
}
