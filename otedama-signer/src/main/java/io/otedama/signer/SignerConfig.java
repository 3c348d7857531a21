package io.otedama.signer;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.node.rpc.NodeEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one coin's signer.
 *
 * @param passphrase supplies the passphrase of an encrypted wallet, in a new array on each call
 * @param data the directory of the signer's file
 * @param dailyLimit base units a day for fees and for payments beyond allowances
 * @param income the addresses at which upstream pools pay the wallet
 */
public record SignerConfig(
        NodeEndpoint wallet,
        @Nullable Supplier<char[]> passphrase,
        Network network,
        Path data,
        long dailyLimit,
        List<Address> income) {
    public SignerConfig {
        if (dailyLimit <= 0) {
            throw new ConfigurationException(
                    "dailyLimit",
                    "is " + dailyLimit,
                    "Use a number of base units that covers a day's transaction fees");
        }
        income = List.copyOf(income);
    }
}
