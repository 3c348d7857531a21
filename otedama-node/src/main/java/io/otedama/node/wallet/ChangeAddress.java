package io.otedama.node.wallet;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Log;
import io.otedama.spi.PaymentOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The change address of the next payment, reused by every attempt until a transaction that pays it is broadcast.
 *
 * <p>Left to itself, the daemon takes a new key from its keypool on each {@code fundrawtransaction}. A payment that is retried
 * every few seconds would soon open a gap larger than the keypool, and a wallet restored from an older backup would never
 * find the change beyond that gap. Not thread-safe.
 */
final class ChangeAddress {
    private static final Log LOG = Log.of(ChangeAddress.class);

    private final WalletRpc rpc;
    private final Network network;
    private final @Nullable Path file;

    private @Nullable Address reserved;
    private boolean isFileRead;

    /** Whether the daemon issued {@link #reserved} over the present connection, so that no other wallet can own it. */
    private boolean isFromThisConnection;

    /**
     * @param file keeps the address across restarts; null to keep it in memory only
     */
    ChangeAddress(WalletRpc rpc, Network network, @Nullable Path file) {
        this.rpc = rpc;
        this.network = network;
        this.file = file;
    }

    /**
     * Returns the reserved address, or reserves a new one. Ownership is checked each time, because the operator may have loaded
     * another wallet under the same name.
     *
     * @return empty if the daemon will not issue one; let it choose while funding, and pass the result to {@link #adopt}
     */
    Optional<Address> get() {
        if (rpc.isSigner()) { // It takes any other address for a payee, even one that it issued before its last init.
            return Optional.of(Address.tryParse(rpc.call("getrawchangeaddress").asText(), network)
                    .orElseThrow(() -> rpc.invalidResponse("getrawchangeaddress", "a value that is not an address")));
        }
        Address current = reserved();
        if (current != null && rpc.isMine(current.toString()).orElse(isFromThisConnection)) {
            return Optional.of(current);
        }
        Optional<Address> issued = rpc.newChangeAddress().flatMap(text -> Address.tryParse(text, network));
        reserve(issued.orElse(null));
        return issued;
    }

    /** Reserves the change address that the daemon chose by itself. */
    void adopt(PaymentOutput change) {
        Address.ofScript(change.script(), network).ifPresent(this::reserve);
    }

    /** Releases the address if a broadcast transaction with these outputs pays it. */
    void onBroadcast(List<PaymentOutput> outputs) {
        Address current = reserved();
        if (current != null && outputs.stream().anyMatch(output -> Arrays.equals(output.script(), current.script()))) {
            reserve(null);
        }
    }

    /** Records a reconnection, after which a different daemon may be listening at the same URL. */
    void onReconnect() {
        isFromThisConnection = false;
    }

    private @Nullable Address reserved() {
        if (!isFileRead && file != null && Files.exists(file)) {
            try {
                byte[] text = BoundedFile.read(file, BoundedFile.MAX_CONFIG_BYTES);
                reserved = Address.tryParse(new String(text, StandardCharsets.UTF_8).strip(), network)
                        .orElse(null);
            } catch (IOException e) {
                LOG.warn("Cannot read the reserved change address from {}; taking a new one: {}", file, e.toString());
            }
        }
        isFileRead = true;
        return reserved;
    }

    private void reserve(@Nullable Address address) {
        reserved = address;
        isFromThisConnection = true;
        if (file == null) {
            return;
        }
        try {
            if (address == null) {
                Files.deleteIfExists(file);
            } else {
                Files.writeString(file, address + "\n");
            }
        } catch (IOException e) { // This costs one key or one reused address, which is no reason to fail a payment.
            LOG.warn("Cannot save the reserved change address in {}; check its permissions: {}", file, e.toString());
        }
    }
}
