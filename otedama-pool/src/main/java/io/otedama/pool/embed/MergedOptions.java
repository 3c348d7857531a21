package io.otedama.pool.embed;

import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.CodeSettings;
import java.nio.file.Path;
import java.util.Map;

/** The settings of a merge-mined chain; see {@link OtedamaBuilder#merged}. Not thread-safe. */
public final class MergedOptions extends SectionOptions {
    MergedOptions() {}

    /** Adds a node of this chain by its JSON-RPC URL with user and password. At least one is required. */
    public MergedOptions node(String url) {
        add("nodes", url);
        return this;
    }

    /** Adds a node of this chain that authenticates with its cookie file. */
    public MergedOptions node(String url, Path cookie) {
        add("nodes", Map.of("url", url, "cookie", cookie));
        return this;
    }

    /** Sets the address that receives this chain's block rewards. Required. */
    public MergedOptions address(String address) {
        put("address", address);
        return this;
    }

    /** Sets the RPC URL of the wallet that pays miners on this chain. By default no payments are sent. */
    public MergedOptions wallet(String url) {
        put("wallet", url);
        return this;
    }

    /** Sets the passphrase of that wallet, if it is encrypted. */
    public MergedOptions walletPassphrase(String passphrase) {
        put("walletPassphrase", passphrase);
        return this;
    }

    /** Names a copy of the {@code wallet.key} of this chain's signer. Required with a {@code signer://} wallet. */
    public MergedOptions walletKey(Path file) {
        put("walletKey", file);
        return this;
    }

    /** Sets when and how miners are paid. The values that you do not set come from the settings file or the chain. */
    public MergedOptions payments(PaymentPolicy policy) {
        put("payments", CodeSettings.overlay("payments", policy));
        return this;
    }
}
