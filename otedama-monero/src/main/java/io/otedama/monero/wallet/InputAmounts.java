package io.otedama.monero.wallet;

import io.otedama.chain.Hash256;
import io.otedama.monero.wallet.WalletRpc.Output;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The amounts of the inputs of the pool's payments, as attributes of the wallet. The chain hides them, and the wallet forgets
 * an output whose transaction a reorganisation has unconfirmed.
 */
final class InputAmounts {
    private static final Pattern INPUT = Pattern.compile("([0-9a-f]{64})=([0-9]+)");

    private InputAmounts() {}

    static void write(WalletRpc wallet, Hash256 txid, List<Output> inputs) {
        wallet.setAttribute(
                attribute(txid),
                inputs.stream()
                        .map(input -> input.keyImage() + "=" + input.amount())
                        .collect(Collectors.joining(",")));
    }

    /** Returns the sum of a payment's inputs that the wallet no longer has; empty if they were not recorded. */
    static Optional<Long> forgotten(WalletRpc wallet, Hash256 txid) {
        return wallet.attribute(attribute(txid))
                .map(inputs -> INPUT.matcher(inputs)
                        .results()
                        .filter(input -> !wallet.hasOutput(Hash256.ofDisplay(input.group(1))))
                        .mapToLong(input -> Long.parseLong(input.group(2)))
                        .sum());
    }

    private static String attribute(Hash256 txid) {
        return "inputs." + txid;
    }
}
