package io.otedama.signer;

import io.otedama.error.NodeException;
import io.otedama.operation.Operation;
import io.otedama.signer.WalletHistory.Transaction;
import io.otedama.signer.policy.Event;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.signer.policy.Spend;
import io.otedama.spi.PoolClock;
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
    private final UnsignedSends unsignedSends;

    /** The sends at the last {@link #catchUp}, so that each is decoded once. */
    private final Map<String, DecodedSend> decodedSends = new HashMap<>();

    private final List<Spend> recentPayments = new ArrayList<>();
    private List<Reward> recentRewards = List.of();

    WalletFollower(
            WalletDaemon daemon,
            SignerConfig config,
            SignerLog log,
            String changeScript,
            PoolClock clock,
            SignerAlerts alerts) {
        this.daemon = daemon;
        this.config = config;
        this.log = log;
        this.changeScript = changeScript;
        this.alerts = alerts;
        this.unsignedSends = new UnsignedSends(daemon, config, log, clock, alerts);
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
        recentPayments.clear();
        transactions.stream().filter(Transaction::isSend).forEach(this::followSend);
        decodedSends
                .keySet()
                .retainAll(transactions.stream().map(Transaction::txid).collect(Collectors.toSet()));
        followUnlistedSends(followedHeight, history);
        // Going back, as a reindexing node does, would turn the income from before signer init into new rewards.
        if (daemon.height(history.finalBlock()) > followedHeight) {
            log.append(new Event.Followed(history.finalBlock()));
        }
    }

    /** They pay nobody, and the signer never signs one, so only their fees matter. */
    private void followUnlistedSends(int followedHeight, WalletHistory history) {
        // The signer has seen each input of its own payments as a UTXO.
        List<DecodedSend> spenders = decodedSends.values().stream()
                .filter(send -> !log.policy().hasEverSigned(spendOf(send)))
                .toList();
        for (DecodedSend send : UnlistedSends.after(followedHeight, history, spenders, daemon)) {
            if (!log.policy().hasApplied(send.txid()) && !unsignedSends.isTransfer(send)) {
                unsignedSends.report(send);
            }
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

    /** Returns the signer's payments that were confirmed, but not final, at the last {@link #catchUp}. */
    List<Spend> recentPayments() {
        return List.copyOf(recentPayments);
    }

    private void followSend(Transaction transaction) {
        SignerPolicy policy = log.policy();
        DecodedSend send = decodedSends.computeIfAbsent(transaction.txid(), txid -> DecodedSend.read(txid, daemon));
        Spend spend = spendOf(send);
        if (send.outputs().containsKey(changeScript) && !policy.recognises(spend)) {
            requireNotForgotten(send);
        }
        if (transaction.confirmations() <= 0) {
            return; // The wallet lists abandoned sends for ever, also those from before signer init.
        }
        if (policy.hasSigned(spend)) {
            if (!transaction.isFinal()) {
                recentPayments.add(spend);
            }
            // The wallet's own bumpfee is routine, but whoever has the keys could also turn the change into a fee.
            if (send.fee().orElse(0) > Math.max(spend.fee(), policy.dailyLimit())) {
                unsignedSends.report(send);
            }
        } else if (unsignedSends.isTransfer(send)) {
            spend = withinAllowances(spend);
        } else if (!policy.hasEverSigned(spend)) {
            unsignedSends.report(send);
        }
        if (transaction.isFinal()) {
            long budget = policy.budget();
            log.append(new Event.Settled(send.txid(), spend));
            alerts.onSettled(spend, budget - policy.budget());
        }
    }

    private Spend spendOf(DecodedSend send) {
        Map<String, Long> payees = new LinkedHashMap<>(send.outputs());
        payees.remove(changeScript);
        // The fee that the wallet reports depends on MWEB data, which no signature covers.
        return new Spend(send.inputs(), payees, log.policy().largestSignedFee(send.inputs()));
    }

    /** What stays in the wallet is not charged to the budget, even if it spends the input of an open signature. */
    private Spend withinAllowances(Spend transfer) {
        Map<String, Long> allowances = log.policy().allowances();
        Map<String, Long> payees = new LinkedHashMap<>(transfer.payees());
        payees.replaceAll((payee, amount) -> Math.min(amount, allowances.getOrDefault(payee, 0L)));
        return new Spend(transfer.inputs(), payees, transfer.fee());
    }

    /** Only the operator can tell a send of their own that looks like a payment from one whose signature the file has lost. */
    private void requireNotForgotten(DecodedSend send) {
        if (send.mayHavePoolFormat() && !log.policy().allowedAs(send.txid()).containsKey(changeScript)) {
            throw log.unusable(
                    "lacks the signature of payment " + send.txid() + ", which pays the signer's change address."
                            + " Only if you sent it from the wallet and named that address, confirm that on the signer's host with "
                            + Operation.SIGNER_ALLOW
                                    .command(log.policy().origin().changeAddress() + "=1")
                                    .with("--reference", send.txid())
                            + ". Otherwise the file is outdated");
        }
    }
}
