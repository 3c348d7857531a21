package io.otedama.signer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.node.rpc.RpcException;
import io.otedama.signer.policy.Event;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.signer.policy.Spend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Turns what the chain does to the wallet into events. Not thread-safe. */
final class WalletFollower {
    private final WalletDaemon daemon;
    private final SignerConfig config;
    private final SignerLog log;
    private final String changeScript;
    private final SignerAlerts alerts;

    /** The sends that are not final yet, so that each is read once. */
    private Map<String, Spend> recentSends = Map.of();

    private List<Reward> recentRewards = List.of();

    WalletFollower(WalletDaemon daemon, SignerConfig config, SignerLog log, String changeScript, SignerAlerts alerts) {
        this.daemon = daemon;
        this.config = config;
        this.log = log;
        this.changeScript = changeScript;
        this.alerts = alerts;
    }

    /** Stores everything that has become final. It can be repeated after a failure at any point. */
    void catchUp() {
        SignerPolicy policy = log.policy();
        WalletHistory history = WalletHistory.after(policy.followedBlock(), daemon, config);
        policy.maturing().forEach(division -> matureIfDue(division.reward()));
        Map<String, Spend> sends = new HashMap<>();
        List<Reward> rewards = new ArrayList<>();
        for (WalletHistory.Transaction transaction : history.transactions()) {
            String txid = transaction.txid();
            if (policy.hasApplied(txid) || transaction.confirmations() < 0) {
                continue;
            }
            if (transaction.isSend()) {
                Spend spend = Objects.requireNonNullElseGet(recentSends.get(txid), () -> readSend(txid));
                // The wallet lists abandoned sends for ever, also those from before signer init.
                if (transaction.confirmations() > 0 && !policy.recognises(spend)) {
                    alerts.onUnsignedSend(txid);
                }
                if (transaction.isFinal()) {
                    settle(txid, spend);
                } else {
                    sends.put(txid, spend);
                }
            }
            transaction
                    .asReward()
                    .ifPresent(transaction.isFinal() ? reward -> log.append(new Event.Received(reward)) : rewards::add);
        }
        recentSends = sends;
        recentRewards = rewards;
        if (!history.finalBlock().equals(policy.followedBlock())) {
            log.append(new Event.Followed(history.finalBlock()));
        }
    }

    private void settle(String txid, Spend spend) {
        long budget = log.policy().budget();
        log.append(new Event.Settled(txid, spend));
        alerts.onSettled(spend, budget - log.policy().budget());
    }

    /** Returns the confirmed rewards that were not final at the last {@link #catchUp}. */
    List<Reward> recentRewards() {
        return recentRewards;
    }

    private void matureIfDue(Reward reward) {
        if (isMature(reward)) {
            log.append(new Event.Matured(reward.id()));
        }
    }

    boolean isMature(Reward reward) {
        int maturity = reward.coinbase() ? config.network().rules().coinbaseMaturity() : 0;
        int confirmations = daemon.callUnless(RpcException.NOT_FOUND, "gettransaction", reward.id())
                .map(transaction -> transaction.path("confirmations").asInt())
                .orElse(0);
        return confirmations >= Math.max(maturity, SignerPolicy.FINAL_DEPTH);
    }

    /** The daemon decodes the transaction, because the operator's own sends may have any format. */
    private Spend readSend(String txid) {
        JsonNode transaction = daemon.call("gettransaction", txid);
        JsonNode decoded = daemon.callUnless(
                        RpcException.DECODE_FAILED, "decoderawtransaction", transaction.path("hex").asText())
                .orElse(MissingNode.getInstance());
        // Litecoin's MWEB inputs have no txid, and its MWEB outputs no script.
        List<String> inputs = decoded.path("vin")
                .valueStream()
                .filter(input -> input.has("txid"))
                .map(input -> input.path("txid").asText() + ":" + input.path("vout").asText())
                .toList();
        Map<String, Long> payees = new LinkedHashMap<>();
        for (JsonNode output : decoded.path("vout")) {
            if (output.has("scriptPubKey")) {
                payees.merge(output.at("/scriptPubKey/hex").asText(), daemon.units(output.path("value")), Math::addExact);
            }
        }
        boolean paysChange = payees.remove(changeScript) != null;
        Spend spend = new Spend(inputs, payees, Math.abs(daemon.units(transaction.path("fee"))));
        if (paysChange && !log.policy().recognises(spend)) {
            throw log.unusable("is outdated: it lacks the signature of payment " + txid);
        }
        return spend;
    }
}
