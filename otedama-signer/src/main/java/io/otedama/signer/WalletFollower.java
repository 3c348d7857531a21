package io.otedama.signer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.error.NodeException;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.RpcException;
import io.otedama.signer.WalletHistory.Transaction;
import io.otedama.signer.policy.Event;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.signer.policy.Spend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns what the chain does to the wallet into events. Not thread-safe. */
final class WalletFollower {
    private final WalletDaemon daemon;
    private final SignerConfig config;
    private final SignerLog log;
    private final String changeScript;
    private final SignerAlerts alerts;

    /** The sends at the last {@link #catchUp}, so that each is decoded once. */
    private final Map<String, Spend> decodedSends = new HashMap<>();

    private List<Reward> recentRewards = List.of();

    WalletFollower(WalletDaemon daemon, SignerConfig config, SignerLog log, String changeScript, SignerAlerts alerts) {
        this.daemon = daemon;
        this.config = config;
        this.log = log;
        this.changeScript = changeScript;
        this.alerts = alerts;
    }

    /** Stores everything that has become final. It can be repeated after a failure at any point. */
    void catchUp(String tip) {
        SignerPolicy policy = log.policy();
        int followedHeight = daemon.height(policy.followedBlock());
        if (daemon.height(tip) < followedHeight) {
            throw new NodeException(
                    "the signer's node is still syncing; wait until it has reached the tip of the chain");
        }
        WalletHistory history = WalletHistory.after(policy.followedBlock(), daemon, config);
        List<Transaction> transactions = history.transactions().stream()
                .filter(transaction -> !policy.hasApplied(transaction.txid()))
                .toList();
        followRewards(transactions); // first, because the sends may have used their allowances
        transactions.stream().filter(Transaction::isSend).forEach(this::followSend);
        decodedSends
                .keySet()
                .retainAll(transactions.stream().map(Transaction::txid).collect(Collectors.toSet()));
        // Going back, as a reindexing node does, would turn the income from before signer init into new rewards.
        if (daemon.height(history.finalBlock()) > followedHeight) {
            log.append(new Event.Followed(history.finalBlock()));
        }
    }

    private void followRewards(List<Transaction> transactions) {
        List<Reward> recent = new ArrayList<>();
        for (Transaction transaction : transactions) {
            transaction
                    .asReward()
                    .ifPresent(transaction.isFinal() ? reward -> log.append(new Event.Received(reward)) : recent::add);
        }
        recentRewards = recent;
        for (Reward orphan : log.policy().orphans()) {
            if (isInChain(orphan)) {
                log.append(new Event.Returned(orphan.id()));
            }
        }
        for (Event.Divided division : log.policy().maturing()) {
            if (isMature(division.reward())) {
                log.append(new Event.Matured(division.reward().id()));
            } else if (!isInChain(division.reward())) {
                log.append(new Event.Orphaned(division.reward().id()));
            }
        }
    }

    private boolean isInChain(Reward reward) {
        return log.policy().hasApplied(reward.id())
                ? !reward.coinbase() || daemon.confirmations(reward.block()) > 0
                : recentRewards.stream().anyMatch(recent -> recent.id().equals(reward.id()));
    }

    /** Returns the confirmed rewards that were not final at the last {@link #catchUp}. */
    List<Reward> recentRewards() {
        return recentRewards;
    }

    /** Returns whether a transaction's reward is final and can be spent. */
    boolean isMature(Reward reward) {
        return log.policy().hasApplied(reward.id())
                && (!reward.coinbase()
                        || daemon.confirmations(reward.block())
                                >= config.network().rules().coinbaseMaturity());
    }

    private void followSend(Transaction send) {
        SignerPolicy policy = log.policy();
        Spend spend = decodedSends.computeIfAbsent(send.txid(), this::decode);
        // The wallet lists abandoned sends for ever, also those from before signer init.
        if (send.confirmations() > 0 && !policy.recognises(spend)) {
            alerts.onUnsignedSend(send.txid());
        }
        if (send.isFinal()) {
            long budget = policy.budget();
            log.append(new Event.Settled(send.txid(), spend));
            alerts.onSettled(spend, budget - policy.budget());
        }
    }

    /** The daemon decodes the transaction, because the operator's own sends may have any format. */
    private Spend decode(String txid) {
        String hex = daemon.call("gettransaction", txid).path("hex").asText();
        JsonNode decoded = daemon.callUnless(RpcException.DECODE_FAILED, "decoderawtransaction", hex)
                .filter(transaction -> transaction.path("txid").asText().equals(txid))
                .orElse(MissingNode.getInstance()); // It then closes no signature.
        // Litecoin's MWEB inputs have no txid, and its MWEB outputs no script.
        List<String> inputs = Streams.of(decoded.path("vin"))
                .filter(input -> input.has("txid"))
                .map(input ->
                        input.path("txid").asText() + ":" + input.path("vout").asText())
                .toList();
        Map<String, Long> payees = new LinkedHashMap<>();
        for (JsonNode output : decoded.path("vout")) {
            if (output.has("scriptPubKey")) {
                payees.merge(
                        output.at("/scriptPubKey/hex").asText(), daemon.units(output.path("value")), Math::addExact);
            }
        }
        boolean paysChange = payees.remove(changeScript) != null;
        // The fee that the wallet reports depends on MWEB data, which no signature covers.
        Spend spend = new Spend(inputs, payees, log.policy().largestSignedFee(inputs));
        if (paysChange && !log.policy().recognises(spend)) {
            throw log.unusable("lacks the signature of payment " + txid + ", which pays the signer's change address."
                    + " Either you sent it from the wallet and named that address, which only the signer may use, and must start anew;"
                    + " or the file is outdated");
        }
        return spend;
    }
}
