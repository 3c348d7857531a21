package io.otedama.coin;

import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;

import io.otedama.accounting.Accounting;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.block.RawCoinbase;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Log;
import io.otedama.ledger.BlockBook;
import io.otedama.merged.AuxPowRules;
import io.otedama.payout.PayoutBook;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PoolClock;
import io.otedama.spi.WalletReceipt;
import io.otedama.traits.FamilyTraits;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The block tracker's view of the chain, in which a block of a regional server appears only if its coinbase pays what
 * the server has claimed. A block that fails this check ends as an orphan. Thread-safe.
 */
final class RemoteCoinbases implements ChainView {
    private static final Log LOG = Log.of(RemoteCoinbases.class);
    private static final String NAME = "regional blocks";
    /** How far the wallet's chain may be ahead of the nodes' by the time it is asked. */
    private static final int WALLET_LEAD_BLOCKS = 100;

    private final MinedCoin coin;
    private final BooksGate gate;
    private final PoolClock clock;
    private final LongSupplier lossAcceptedMillis;
    private final Receipts wallet;
    private final Map<Hash256, TrackedBlock> unverified = new ConcurrentHashMap<>();

    /** The unverified blocks whose latest check failed. */
    private final Set<Hash256> undetermined = ConcurrentHashMap.newKeySet();

    /** Those of them that are in the chain, but that no node supplies, with the time since which that is reported. */
    private final Map<Hash256, Long> unavailable = new ConcurrentHashMap<>();
    /** The confirmations that each of those had when the wallet was last asked, which can be slow. */
    private final Map<Hash256, Integer> askedWalletAt = new ConcurrentHashMap<>();

    /** The blocks that pay less than claimed, with the time at which each was booked. */
    private final Map<Hash256, Long> underpaying = new ConcurrentHashMap<>();

    /** Asks the pool's wallet for its {@linkplain io.otedama.spi.Wallet#receipts receipts}; none without a wallet. */
    interface Receipts {
        CompletableFuture<List<WalletReceipt>> of(Set<String> addresses, int depth);
    }

    /** @param lossAcceptedMillis when the operator last accepted what health reported */
    RemoteCoinbases(CoinContext context, LongSupplier lossAcceptedMillis, Receipts wallet) {
        this.clock = context.clock();
        this.wallet = wallet;
        this.coin = context.coin();
        this.gate = context.gate();
        this.lossAcceptedMillis = lossAcceptedMillis;
    }

    /** Call before the tracker watches a block. One that has been credited was verified then. */
    void onWatch(TrackedBlock block, BlockRecord.Status status) {
        boolean isCredited = status != BlockRecord.Status.FOUND && status != BlockRecord.Status.ORPHANED;
        if (block.jobNumber() == BlockRecord.REMOTE_JOB && !isCredited) {
            unverified.put(block.hash(), block);
        }
    }

    @Override
    public BlockPosition find(Hash256 hash) {
        BlockPosition position;
        try {
            position = verifiedPosition(hash);
        } catch (RuntimeException e) {
            if (unverified.containsKey(hash)) {
                undetermined.add(hash);
            }
            throw e;
        }
        undetermined.remove(hash);
        return position.confirmations() >= coin.maturity() && wouldTakeUndeterminedRound(hash)
                ? BlockPosition.inChain(coin.maturity() - 1)
                : position;
    }

    /** A block that matures keeps the rounds of earlier blocks that are not in the chain, and such a block may be. */
    private boolean wouldTakeUndeterminedRound(Hash256 hash) {
        return !undetermined.isEmpty()
                && gate.ask(accounting -> {
                    PayoutBook book = accounting.book();
                    return book != null
                            && book.isRoundBased()
                            && accounting.blocks().list().stream()
                                    .map(BlockBook.Entry::hash)
                                    .takeWhile(earlier -> !earlier.equals(hash))
                                    .anyMatch(undetermined::contains);
                });
    }

    private BlockPosition verifiedPosition(Hash256 hash) {
        BlockPosition position = coin.view().find(hash);
        TrackedBlock block = unverified.get(hash);
        if (block != null && position.state() == State.IN_CHAIN) {
            if (!paysAsClaimed(block, position.confirmations())) {
                BlockBook.Entry entry =
                        gate.ask(accounting -> accounting.blocks().find(hash));
                underpaying.put(hash, entry == null ? Long.MAX_VALUE : entry.foundMillis());
            }
            unverified.remove(hash);
        }
        unavailable.remove(hash);
        askedWalletAt.remove(hash);
        return underpaying.containsKey(hash) ? BlockPosition.STALE : position;
    }

    @Override
    public BlockPosition find(Hash256 hash, int height) {
        return coin.view().find(hash, height);
    }

    /** A coin family's block shows at most its total. For a pruned block, the wallet's or the operator's word counts. */
    private boolean paysAsClaimed(TrackedBlock block, int confirmations) {
        long claimed = block.coinbaseValue();
        if (!FamilyTraits.of(coin.chain()).supports(FamilyTraits.Feature.COINBASE_PAYOUTS)) {
            return coin.view().coinbaseValue(block.hash()).orElse(claimed) >= claimed;
        }
        try {
            return paidToPayees(block, outputsOf(block.hash())) >= claimed;
        } catch (NodeException e) {
            long reportedMillis = unavailable.computeIfAbsent(block.hash(), hash -> clock.epochMillis());
            if (lossAcceptedMillis.getAsLong() > reportedMillis || walletHasReceived(block, confirmations)) {
                return true;
            }
            throw e;
        }
    }

    private boolean walletHasReceived(TrackedBlock block, int confirmations) {
        if (askedWalletAt.getOrDefault(block.hash(), 0) == confirmations) {
            return false;
        }
        askedWalletAt.put(block.hash(), confirmations);
        Set<String> addresses = gate.ask(accounting -> accounting.regions().addresses()).stream()
                .flatMap(address -> Address.tryParse(address, coin.chain()).stream())
                .map(Address::canonical)
                .collect(Collectors.toSet());
        try {
            long received = FutureResults.await(
                            wallet.of(addresses, confirmations + WALLET_LEAD_BLOCKS),
                            "could not list the wallet's receipts")
                    .stream()
                    .filter(receipt -> receipt.coinbase() && receipt.block().equals(block.hash()))
                    .mapToLong(WalletReceipt::amount)
                    .sum();
            return received >= block.coinbaseValue();
        } catch (PoolException e) {
            LOG.debug("The wallet cannot verify block {}: {}", block.hash(), e.getMessage());
            return false;
        }
    }

    private long paidToPayees(TrackedBlock block, List<PaymentOutput> outputs) {
        List<Predicate<byte[]>> payees = gate.ask(accounting -> payeesOf(block, accounting)).stream()
                .map(this::scriptsOf)
                .toList();
        return outputs.stream()
                .filter(output -> payees.stream().anyMatch(payee -> payee.test(output.script())))
                .mapToLong(PaymentOutput::amount)
                .sum();
    }

    private List<PaymentOutput> outputsOf(Hash256 block) {
        return coin.view()
                .block(block)
                .flatMap(raw -> parseOutputs(raw, !gate.journal().isPoolPaid()))
                .orElseThrow(() -> new NodeException("no node has the transactions of block " + block));
    }

    /** Returns the coinbase outputs of a serialised block; empty if it cannot be parsed. */
    private static Optional<List<PaymentOutput>> parseOutputs(byte[] raw, boolean hasAuxPow) {
        try {
            int headerBytes = BlockHeader.BYTES + (hasAuxPow ? AuxPowRules.length(raw, BlockHeader.BYTES) : 0);
            return Optional.of(new RawCoinbase(raw, headerBytes).outputs());
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Set<String> payeesOf(TrackedBlock block, Accounting accounting) {
        Set<String> payees = new HashSet<>(accounting.regions().addresses());
        if (block.splitId() == CoinbaseSplitSource.OWNER_SPLIT) {
            payees.add(accounting.accounts().name(accounting.workers().account(block.workerId())));
        }
        return payees;
    }

    /** Only a login plug-in knows the script of a finder whose account is not an address, so any script may be theirs. */
    private Predicate<byte[]> scriptsOf(String payee) {
        Optional<Address> address = Address.tryParse(payee, coin.chain());
        return script ->
                address.isEmpty() || Arrays.equals(script, address.get().script());
    }

    /** Returns a problem, or null if there is none. */
    @Nullable
    ComponentHealth health() {
        long acceptedMillis = lossAcceptedMillis.getAsLong();
        return underpaying.entrySet().stream()
                .filter(block -> block.getValue() > acceptedMillis)
                .findFirst()
                .map(block -> ComponentHealth.degraded(
                                NAME,
                                "block " + block.getKey()
                                        + " is not credited: its coinbase pays the pool less than a regional server claimed")
                        .dueTo(
                                HealthCode.REGION_BLOCK_UNDERPAYS,
                                "If it pays an earlier address of the pool, start the pool once with that"
                                        + " address. Otherwise the log names the server that reported the block. Check"
                                        + " that host and its nodes, and replace its key if it was compromised. Then run "
                                        + REGIONS_ACCEPT_LOSS.command() + "."))
                .or(() -> unavailable.keySet().stream()
                        .findFirst()
                        .map(block -> ComponentHealth.degraded(
                                        NAME,
                                        "block " + block
                                                + " is not credited yet: no node supplies its coinbase, and no wallet shows its reward."
                                                + " Under a scheme with rounds, later blocks do not mature meanwhile")
                                .dueTo(
                                        HealthCode.REGION_BLOCK_UNVERIFIED,
                                        "If the nodes have an rpcwhitelist, add getblock to it. If they have pruned the block,"
                                                + " add a node that has it, or check its coinbase in a block explorer and run "
                                                + REGIONS_ACCEPT_LOSS.command()
                                                + " on the running pool, which credits it as claimed.")))
                .orElse(null);
    }
}
