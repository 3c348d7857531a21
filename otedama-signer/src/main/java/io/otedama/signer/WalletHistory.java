package io.otedama.signer;

import static io.otedama.operation.Operation.SIGNER_INIT;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.error.NodeException;
import io.otedama.internal.Streams;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The wallet's transactions after some block, and its unconfirmed ones, as of one moment.
 *
 * <p>The wallet's list serves only as an index, because strangers can influence it. Litecoin Core lists a peg-out from
 * MWEB under two txids, for example. A confirmation therefore counts only if the node's chain has that txid, and an
 * amount only if it is an output of the base chain.
 *
 * @param finalBlock the newest final block. A history after that one has exactly the transactions that are not final here
 */
record WalletHistory(List<Transaction> transactions, String finalBlock) {
    /**
     * One transaction.
     *
     * @param isSend whether it spends any UTXO of the wallet
     * @param amount what it pays the wallet, if it is not a send
     * @param paysIncome whether it pays one of the {@code income} addresses
     */
    record Transaction(
            String txid,
            int confirmations,
            String block,
            boolean isSend,
            long amount,
            boolean isCoinbase,
            boolean paysIncome) {
        Optional<Reward> asReward() {
            return confirmations > 0 && !isSend && (isCoinbase || paysIncome)
                    ? Optional.of(new Reward(txid, amount, block, isCoinbase, paysIncome))
                    : Optional.empty();
        }

        boolean isFinal() {
            return confirmations >= SignerPolicy.FINAL_DEPTH;
        }
    }

    static WalletHistory after(String block, WalletDaemon daemon, SignerConfig config) {
        JsonNode response = list(block, daemon);
        Map<String, List<JsonNode>> entriesByTxid = Streams.of(response.required("transactions"))
                .collect(Collectors.groupingBy(entry -> entry.required("txid").asText()));
        List<Transaction> transactions = new ArrayList<>();
        entriesByTxid.forEach((txid, entries) -> transactions.add(read(txid, entries, daemon, config)));
        return new WalletHistory(transactions, response.required("lastblock").asText());
    }

    private static JsonNode list(String block, WalletDaemon daemon) {
        try {
            return daemon.call("listsinceblock", block, SignerPolicy.FINAL_DEPTH, false);
        } catch (NodeException e) { // The call has no pages.
            throw new NodeException(
                    "the wallet's recent history cannot be read: " + e.getMessage()
                            + ". If it is too large, move the coins to a new wallet, and run " + SIGNER_INIT.command()
                            + " while the pool is known to be clean",
                    e);
        }
    }

    /** @param entries one for each output. An output that the wallet pays to itself is both a send and a receipt */
    private static Transaction read(String txid, List<JsonNode> entries, WalletDaemon daemon, SignerConfig config) {
        Map<Integer, JsonNode> outputs = new HashMap<>();
        entries.stream()
                .filter(entry -> entry.path("vout").isInt())
                .forEach(entry -> outputs.put(entry.path("vout").asInt(), entry));
        Set<String> income = config.income().stream().map(PolicyKeys::script).collect(Collectors.toSet());
        JsonNode first = entries.get(0);
        String block = first.path("blockhash").asText();
        int confirmations = first.required("confirmations").asInt();
        boolean isConfirmed = confirmations > 0 && daemon.isInChain(txid, outputs.keySet(), block, confirmations);
        return new Transaction(
                txid,
                isConfirmed ? confirmations : 0,
                block,
                entries.stream()
                        .anyMatch(entry -> entry.required("category").asText().equals("send")),
                outputs.values().stream()
                        .map(entry -> daemon.units(entry.path("amount")))
                        .reduce(0L, Math::addExact),
                first.path("generated").asBoolean(),
                outputs.values().stream()
                        .flatMap(entry -> Address.tryParse(entry.path("address").asText(), config.network()).stream())
                        .anyMatch(address -> income.contains(PolicyKeys.script(address))));
    }
}
