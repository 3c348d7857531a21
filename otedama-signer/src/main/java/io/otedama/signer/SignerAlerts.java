package io.otedama.signer;

import static io.otedama.operation.Operation.SIGNER_ALLOW;
import static io.otedama.operation.Operation.SIGNER_STATUS;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.internal.RecentMap;
import io.otedama.signer.SignerNotice.Kind;
import io.otedama.signer.policy.Amounts;
import io.otedama.signer.policy.OverBudgetException;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.Spend;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Decides what the operator is notified of, and how often. It has no influence on what is signed. A notice is handed over before
 * it is stored as reported, so a crash in between repeats it and never loses it. Thread-safe.
 */
final class SignerAlerts {
    private static final Log LOG = Log.of(SignerAlerts.class);
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** During a longer stop, the pool or the node may have been back unseen. */
    private static final long MAX_RESTART_MS = TimeUnit.MINUTES.toMillis(5);

    private static final int MAX_NAMED = 10;
    private static final int MAX_LOGGED_FAILURES = 1_000;

    private final Network network;
    private final PoolClock clock;
    private final Consumer<SignerNotice> notices;
    private final Path file;
    private final AlertState state;
    private final long startNs;
    private final long startMillis;

    /** Each run logs why it cannot sign, even if an earlier one has sent the notice. */
    private final Set<String> loggedFailures = RecentMap.set(MAX_LOGGED_FAILURES);

    private boolean hasWorked;
    private boolean isStopping;
    private boolean isUnsaved;

    SignerAlerts(SignerConfig config, PoolClock clock, Consumer<SignerNotice> notices) {
        this.network = config.network();
        this.clock = clock;
        this.notices = notices;
        file = config.data().resolve(AlertState.FILE);
        state = AlertState.read(file);
        startNs = clock.nanoTime();
        startMillis = state.runMillis;
        if (clock.epochMillis() - state.savedEpochMillis > MAX_RESTART_MS) {
            state.poolSeenMillis = restartedUnlessOverdue(state.poolSeenMillis);
            state.walletSeenMillis = restartedUnlessOverdue(state.walletSeenMillis);
        }
    }

    private long restartedUnlessOverdue(long seenMillis) {
        return startMillis - seenMillis >= HOUR_MS ? seenMillis : startMillis;
    }

    private long nowMillis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNs);
    }

    /** Stopping interrupts the requests in progress, which is no failure. */
    synchronized void onStopping() {
        isStopping = true;
        save();
    }

    /** A host that was restored as a whole cannot know that, but its operator can tell from the time. */
    synchronized void onStarted(Instant lastWritten) {
        send(
                Kind.STARTED,
                "The signer has started. Its file was last written at " + lastWritten
                        + ". If it was still running for hours after that, the file is an old copy: stop the signer.");
    }

    /**
     * Call this for the request that begins each payout round, which a standby's checks do not make. While the node is down or
     * starting, a pool does not get that far, so any request counts.
     */
    synchronized void onPoolSeen() {
        state.poolSeenMillis = nowMillis();
    }

    synchronized void onDivided(long amount) {
        state.day.rewards++;
        state.day.divided = Amounts.addCapped(state.day.divided, amount);
        save();
    }

    synchronized void onSettled(Spend spend, long charged) {
        state.day.sent = Amounts.addCapped(state.day.sent, Amounts.total(spend.payees()));
        state.day.charged = Amounts.addCapped(state.day.charged, charged);
        save();
    }

    synchronized void onRefused(OverBudgetException refusal) {
        String message = "A payment was refused: " + refusal.getMessage();
        if (refusal.isForFees()) {
            sendIfDue(
                    Kind.REFUSED,
                    "fees",
                    message + ". See " + SIGNER_STATUS.command() + ", and wait or raise dailyLimit.");
            return;
        }
        List<String> payees = refusal.payees().entrySet().stream()
                .filter(payee -> markReported(Kind.REFUSED, payee.getKey()))
                .map(payee -> PolicyKeys.describe(payee.getKey(), network) + "=" + payee.getValue())
                .toList();
        if (!payees.isEmpty()) {
            send(
                    Kind.REFUSED,
                    message + ": " + list(payees) + ". Use " + SIGNER_ALLOW.command()
                            + " only if you know why the pool owes that, and never for a changed payout address, whose command is in the pool's health.");
        }
    }

    void onTransfer(String txid, long fee) {
        LOG.info("Transaction {} is a transfer within the wallet, for a fee of {}", txid, coins(fee));
    }

    /**
     * @param outside what it pays to scripts that are not the wallet's
     * @param fee empty if a part of the transaction cannot be read
     */
    synchronized void onUnsignedSend(String txid, Map<String, Long> outside, OptionalLong fee) {
        String sent = "an unknown amount";
        if (fee.isPresent()) {
            List<String> payees = outside.keySet().stream()
                    .map(script -> PolicyKeys.describe(script, network))
                    .toList();
            String feeText = coins(Math.max(0, fee.getAsLong()));
            sent = payees.isEmpty()
                    ? "coins to itself for an unusually high or frequent fee of " + feeText
                    : coins(Amounts.total(outside)) + " to " + list(payees) + " for a fee of " + feeText;
        }
        sendIfDue(
                Kind.UNSIGNED_SEND,
                txid,
                "The wallet has sent " + sent + " in transaction " + txid
                        + ", which the signer has no record of signing."
                        + " If you sent it, the signer needs no action. Otherwise its file is an old copy, or someone else has the keys.");
    }

    /** A node may restart, so its failure is reported only if it lasts. */
    synchronized void onFailure(Throwable failure) {
        if (isStopping) {
            return;
        }
        String message = "The signer cannot sign: " + failure.getMessage();
        boolean isOutage = failure instanceof NodeException;
        String subject = isOutage ? "wallet " + state.walletSeenMillis : message;
        if ((!isOutage || nowMillis() - state.walletSeenMillis >= HOUR_MS) && markReported(Kind.FAILING, subject)) {
            send(Kind.FAILING, message);
        } else if (loggedFailures.add(subject)) {
            LOG.warn("{}", message);
        }
        loggedFailures.add(subject);
    }

    synchronized void onRewardsDue(List<Reward> rewards) {
        if (!hasWorked) { // The restart has ended the earlier failures, so one that returns is new.
            state.reportedMillis.remove(Kind.FAILING);
            hasWorked = true;
        }
        long now = nowMillis();
        state.walletSeenMillis = now;
        Map<String, Long> sinceMillis = new HashMap<>();
        List<String> overdue = new ArrayList<>();
        for (Reward reward : rewards) {
            long since = state.dueSinceMillis.getOrDefault(reward.id(), now);
            sinceMillis.put(reward.id(), since);
            if (now - since >= HOUR_MS && markReported(Kind.UNDIVIDED, reward.id())) {
                overdue.add(reward.id() + " (" + coins(reward.amount()) + ")");
            }
        }
        state.dueSinceMillis = sinceMillis;
        if (!overdue.isEmpty()) {
            send(
                    Kind.UNDIVIDED,
                    "The pool has not divided these rewards for an hour, so they are not protected: " + list(overdue)
                            + ". Check the pool's health.");
        }
    }

    synchronized void onTick() {
        long now = nowMillis();
        if (now - state.poolSeenMillis >= HOUR_MS) {
            sendIfDue(
                    Kind.POOL_OFFLINE,
                    "pool " + state.poolSeenMillis,
                    "The pool has not contacted the signer for an hour. Check that it runs, and still mines to this wallet.");
        }
        AlertState.Day ended = state.day;
        if (now - ended.startMillis >= AlertState.DAY_MS) {
            state.day = new AlertState.Day();
            state.day.startMillis = now;
            send(
                    Kind.DAILY_REPORT,
                    "In the last day, the pool divided " + coins(ended.divided) + " from "
                            + Plurals.count(ended.rewards, "reward") + ", and the wallet sent " + coins(ended.sent)
                            + ". Fees and payments beyond allowances used " + coins(ended.charged) + " of the budget.");
        }
        save();
    }

    private void sendIfDue(Kind kind, String subject, String message) {
        if (markReported(kind, subject)) {
            send(kind, message);
        }
    }

    private boolean markReported(Kind kind, String subject) {
        return state.markReported(kind, subject, nowMillis());
    }

    private void send(Kind kind, String message) {
        (kind == Kind.STARTED || kind == Kind.DAILY_REPORT ? LOG.atInfo() : LOG.atWarn()).log("{}", message);
        notices.accept(new SignerNotice(kind, message));
        save();
    }

    private void save() {
        state.runMillis = nowMillis();
        state.savedEpochMillis = clock.epochMillis();
        try {
            state.write(file);
            isUnsaved = false;
        } catch (IOException e) {
            if (!isUnsaved) {
                LOG.warn(
                        "Cannot write {}, so a restart may repeat notifications. Check its permissions and disk space: {}",
                        file,
                        e.toString());
            }
            isUnsaved = true;
        }
    }

    private static String list(List<String> items) {
        return items.size() <= MAX_NAMED
                ? String.join(" ", items)
                : list(items.subList(0, MAX_NAMED)) + " and " + (items.size() - MAX_NAMED) + " more";
    }

    private String coins(long amount) {
        return CoinUnit.of(network).format(amount, network.rules().ticker());
    }
}
