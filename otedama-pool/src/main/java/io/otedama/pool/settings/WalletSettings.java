package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.Wallet;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A wallet that pays miners, of any coin family, with its payment policy. Its {@code toString} reveals no secret. */
public sealed interface WalletSettings permits PayingWallet, FamilyWallet {
    /** Returns the wallet's host and port. */
    String name();

    /** Returns what cluster nodes compare. It has no host or password, which may differ between them. */
    String identity();

    /** Returns the policy as configured; {@link #policyOn} gives the effective one. */
    PaymentPolicy policy();

    /** Returns the policy with the chain's defaults for the values that are not configured. */
    default PaymentPolicy policyOn(Network chain) {
        return policy().forChain(chain);
    }

    /**
     * Creates the wallet adapter. The caller closes it if it is {@link AutoCloseable}.
     *
     * @param data the data directory, if this is the one process that writes to it; otherwise null
     * @param chain the chain that the wallet must be on
     */
    Wallet open(@Nullable Path data, Network chain);
}
