package io.otedama.plugin;

import io.otedama.chain.Network;
import io.otedama.spi.MinerAuthenticator;

/**
 * A plug-in that decides who may mine, selected with {@code login: NAME:key=value} in the settings. Its
 * {@link MinerAuthenticator} may block, so it can query your user database at each login.
 *
 * <pre>{@code
 * public final class CustomersPlugin implements LoginPlugin {
 *     public String name() {
 *         return "customers";
 *     }
 *
 *     public Opener configure(PluginParameters parameters) {
 *         String url = parameters.text("url");
 *         return chain -> new Customers(url, chain); // a MinerAuthenticator
 *     }
 * }
 * }</pre>
 *
 * <p>Rewards are credited to the account of the {@link io.otedama.spi.Owner} that it returns. A wallet pays only
 * addresses and registered accounts, and a coinbase only owners with a script. Other accounts accumulate an unpaid balance.
 * For an account that is an address, return {@code Owner.of(address.canonical(), address.script())}.
 */
public interface LoginPlugin extends Plugin<LoginPlugin.Opener> {
    /** Creates the authenticator once the daemon's chain is known, before the first miner connects. May block. */
    @FunctionalInterface
    interface Opener {
        /**
         * Opens the authenticator.
         *
         * @throws Exception if it cannot be opened, in which case the pool does not start
         */
        MinerAuthenticator open(Network chain) throws Exception;
    }
}
