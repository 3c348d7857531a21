package io.otedama.plugin;

import io.otedama.chain.Network;
import io.otedama.spi.MinerAuthenticator;

/**
 * Decides who may mine, as {@code login: NAME:key=value} in the settings says. A login is answered on an event loop. So read your
 * database when the plug-in is opened and then on a thread of your own, and answer from memory.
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
 * Rewards go to the account of the {@link io.otedama.spi.Owner} that it answers with. A wallet pays only accounts that are addresses, and a
 * coinbase only owners with a script. What other accounts earn stays owed in the books.
 */
public interface LoginPlugin extends Plugin<LoginPlugin.Opener> {
    /** Opens the login once the daemon has told its chain, before the first miner comes. May block. */
    @FunctionalInterface
    interface Opener {
        /**
         * @throws Exception when it cannot be opened; then the pool does not start
         */
        MinerAuthenticator open(Network chain) throws Exception;
    }
}
