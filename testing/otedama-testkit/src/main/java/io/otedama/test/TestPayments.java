package io.otedama.test;

import io.otedama.OfflineLedger.Balance;
import io.otedama.PoolCoin;
import io.otedama.chain.Address;
import io.otedama.event.PoolEvent;
import io.otedama.health.HealthCode;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The regtest node's wallet as a pool uses it. Drives a payout until it is confirmed. */
final class TestPayments {
    /** Far more than the confirmations that any sensible payment policy requires. */
    private static final int MAX_BLOCKS = 1_000;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final RegtestServer node;
    private final RegtestChain chain;
    private final AtomicLong tips = new AtomicLong();
    private final Arrivals tipArrivals = new Arrivals();

    TestPayments(RegtestServer node) {
        this.node = node;
        this.chain = node.chain();
    }

    String url() {
        return node.url();
    }

    String newAddress() {
        return node.newWalletAddress();
    }

    /** Pays every balance above the dust limit, and only on request. */
    PaymentPolicy policy() {
        PaymentPolicy defaults = PaymentPolicy.defaults(chain.network());
        return defaults.withThreshold(defaults.dust())
                .withConfirmations(1)
                .withSchedule(PaymentPolicy.ON_REQUEST, defaults.checkInterval());
    }

    Map<String, Long> pay(PoolCoin coin) {
        PayoutRun run = coin.payouts()
                .orElseThrow(() -> new IllegalStateException(
                        "This pool has no wallet. Call payout(\"pplns\") before the pool starts"));
        Map<String, Long> received = new TreeMap<>();
        PayoutStatus status = runOnCurrentBranch(run);
        for (int blocks = 0; status.openPayments() > 0 && blocks < MAX_BLOCKS; blocks++) {
            addOutputsToMiners(chain.mineBlock(), coin, received);
            status = await(run.refresh());
        }
        if (status.state() != PayoutStatus.State.IDLE || status.openPayments() > 0) {
            throw new AssertionError("The payout did not complete: " + status);
        }
        return Collections.unmodifiableMap(received);
    }

    void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.JobIssued job && job.newBlock()) {
            tips.incrementAndGet();
            tipArrivals.signal();
        }
    }

    /**
     * The pool cannot verify the wallet's chain after a reorg, until it has a template on the new branch, or if a call to
     * the node times out on a busy host. No event follows the latter.
     */
    private PayoutStatus runOnCurrentBranch(PayoutRun run) {
        long deadlineNs = System.nanoTime() + Arrivals.TIMEOUT.toNanos();
        while (true) {
            long tipsBefore = tips.get();
            await(run.runNow());
            if (!run.health().code().equals(HealthCode.WALLET_CHAIN_UNVERIFIED.name())
                    || deadlineNs - System.nanoTime() <= 0) {
                return run.status();
            }
            var unused = tipArrivals.awaitAtMost(
                    RETRY_DELAY,
                    "a job on the node's branch",
                    () -> Optional.of(tips.get()).filter(seen -> seen > tipsBefore));
        }
    }

    private static PayoutStatus await(CompletableFuture<PayoutStatus> round) {
        Arrivals arrivals = new Arrivals();
        var unused = round.whenComplete((status, failure) -> arrivals.signal());
        return arrivals.await("the payout round", () -> Optional.ofNullable(round.getNow(null)));
    }

    private void addOutputsToMiners(RegtestBlock block, PoolCoin coin, Map<String, Long> received) {
        block.transactions().stream()
                .filter(transaction -> !transaction.isCoinbase())
                .flatMap(transaction -> transaction.outputs().stream())
                .forEach(output -> Address.ofScript(output.script(), chain.network())
                        .flatMap(address -> coin.balance(address.canonical()))
                        .filter(Balance::miner)
                        .ifPresent(miner -> received.merge(miner.account(), output.value(), Long::sum)));
    }
}
