package io.otedama.signer;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.RpcException;
import io.otedama.signer.policy.SignerPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the confirmed sends that the wallet's history omits because all their outputs are change. Such a send can spend any
 * amount as its fee. Its change is still a UTXO, or a later send has spent it.
 */
final class UnlistedSends {
    private UnlistedSends() {}

    /**
     * @param history the wallet's history after the block at {@code height}, which also bounds the result
     * @param spenders the sends in that history that the signer has not signed
     */
    static List<DecodedSend> after(int height, WalletHistory history, List<DecodedSend> spenders, WalletDaemon daemon) {
        int depth = daemon.height(daemon.tip()) - height + SignerPolicy.FINAL_DEPTH; // Blocks may arrive meanwhile.
        Deque<String> candidates = new ArrayDeque<>();
        Stream.of(daemon.call("listunspent", 0, depth), daemon.call("listlockunspent"))
                .flatMap(Streams::of)
                .filter(utxo -> utxo.has("txid"))
                .forEach(utxo -> candidates.add(utxo.path("txid").asText()));
        spenders.forEach(send -> candidates.addAll(parents(send)));

        Set<String> visited = new HashSet<>();
        history.transactions().forEach(listed -> visited.add(listed.txid()));
        List<DecodedSend> found = new ArrayList<>();
        for (String txid = candidates.poll(); txid != null; txid = candidates.poll()) {
            Optional<JsonNode> unlisted = visited.add(txid) ? findUnlisted(txid, daemon) : Optional.empty();
            boolean isConfirmed =
                    unlisted.isPresent() && unlisted.get().path("confirmations").asInt() > 0;
            if (unlisted.isEmpty()
                    || (isConfirmed
                            && daemon.height(unlisted.get().path("blockhash").asText()) <= height)) {
                continue;
            }
            DecodedSend send = DecodedSend.read(txid, daemon);
            candidates.addAll(parents(send)); // Also of an unconfirmed one, which would hide its parent.
            if (isConfirmed) {
                found.add(send);
            }
        }
        return found;
    }

    private static List<String> parents(DecodedSend send) {
        return send.inputs().stream()
                .map(input -> PolicyKeys.outPoint(input).txid().toString())
                .toList();
    }

    /** The wallet reports a fee only for a transaction that spends its own UTXOs. */
    private static Optional<JsonNode> findUnlisted(String txid, WalletDaemon daemon) {
        return daemon.callUnless(RpcException.NOT_FOUND, "gettransaction", txid)
                .filter(found ->
                        found.has("fee") && Streams.of(found.path("details")).noneMatch(UnlistedSends::isSend));
    }

    private static boolean isSend(JsonNode entry) {
        return entry.path("category").asText().equals("send");
    }
}
