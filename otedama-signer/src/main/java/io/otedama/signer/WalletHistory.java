package io.otedama.signer;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The wallet's transactions after some block, and its unconfirmed ones, as of one moment.
 *
 * @param finalBlock the newest final block. A history after that one has exactly the transactions that are not final here
 */
record WalletHistory(Collection<Transaction> transactions, String finalBlock) {
    /**
     * One transaction.
     *
     * @param isSend whether it spends any UTXO of the wallet
     * @param received what it pays the wallet, without change
     * @param paysIncome whether it pays one of the {@code income} addresses
     */
    record Transaction(
            String txid,
            int confirmations,
            String block,
            boolean isSend,
            long received,
            boolean isCoinbase,
            boolean paysIncome) {
        Optional<Reward> asReward() {
            return confirmations > 0 && !isSend && (isCoinbase || paysIncome)
                    ? Optional.of(new Reward(txid, received, block, isCoinbase, paysIncome))
                    : Optional.empty();
        }

        boolean isFinal() {
            return confirmations >= SignerPolicy.FINAL_DEPTH;
        }

        private Transaction plus(Transaction output) {
            return new Transaction(
                    txid,
                    confirmations,
                    block,
                    isSend || output.isSend,
                    Math.addExact(received, output.received),
                    isCoinbase,
                    paysIncome || output.paysIncome);
        }
    }

    static WalletHistory after(String block, WalletDaemon daemon, SignerConfig config) {
        Set<String> income = config.income().stream().map(PolicyKeys::script).collect(Collectors.toSet());
        JsonNode response = daemon.call("listsinceblock", block, SignerPolicy.FINAL_DEPTH, false);
        Map<String, Transaction> transactions = new LinkedHashMap<>();
        // The daemon lists each output. One that the wallet pays to itself is both a send and a receipt.
        for (JsonNode entry : response.required("transactions")) {
            String category = entry.required("category").asText();
            boolean isSend = category.equals("send");
            Transaction output = new Transaction(
                    entry.required("txid").asText(),
                    entry.required("confirmations").asInt(),
                    entry.path("blockhash").asText(),
                    isSend,
                    isSend ? 0 : daemon.units(entry.path("amount")),
                    category.equals("generate") || category.equals("immature"),
                    Address.tryParse(entry.path("address").asText(), config.network())
                            .filter(address -> income.contains(PolicyKeys.script(address)))
                            .isPresent());
            transactions.merge(output.txid, output, Transaction::plus);
        }
        return new WalletHistory(transactions.values(), response.required("lastblock").asText());
    }
}
