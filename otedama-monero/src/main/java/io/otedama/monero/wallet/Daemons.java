package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.rpc.SyncState;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Chooses the daemon to query about payments. It stays with one until that fails. Confined to one thread at a time. */
final class Daemons implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<MoneroRpc> all;
    private final String networkType;
    private int current;

    /** @param networkType the {@code nettype} that a daemon must report */
    Daemons(List<URI> urls, String networkType) {
        if (urls.isEmpty()) {
            throw new ConfigurationException(
                    "nodes", "a Monero wallet needs a daemon to track its payments", "Give the RPC URL of monerod");
        }
        this.all =
                urls.stream().map(url -> new MoneroRpc("nodes", url, TIMEOUT)).toList();
        this.networkType = networkType;
    }

    /**
     * Returns a usable daemon.
     *
     * @throws WalletException if no daemon is reachable, synchronized and on the right network
     */
    Daemon select() {
        List<String> failures = new ArrayList<>();
        boolean isAnySyncing = false;
        for (int tried = 0; tried < all.size(); tried++) {
            MoneroRpc rpc = all.get(current);
            try {
                JsonNode info = rpc.call("get_info", Map.of());
                SyncState sync = SyncState.of(info);
                if (!info.path("nettype").asText().equals(networkType)) {
                    failures.add(rpc.name() + " is not on " + networkType);
                } else if (!sync.synced()) {
                    failures.add(rpc.name() + " " + sync.problem());
                    isAnySyncing = true;
                } else {
                    return new Daemon(rpc, info.required("height").asInt() - 1);
                }
            } catch (NodeException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
            current = (current + 1) % all.size();
        }
        String problem = "no daemon is available to track payments: " + String.join("; ", failures);
        throw isAnySyncing
                ? new WalletBehindException(Reason.NOT_ASKED, problem)
                : new WalletException(Reason.NOT_ASKED, problem);
    }

    @Override
    public void close() {
        all.forEach(MoneroRpc::close);
    }
}
