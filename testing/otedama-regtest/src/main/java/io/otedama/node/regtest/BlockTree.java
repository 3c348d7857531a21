package io.otedama.node.regtest;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Work;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds all known blocks and validates new ones in the same steps as Bitcoin Core. Guarded by the chain's lock.
 *
 * <ol>
 *   <li>A block that is already known is reported as a duplicate.
 *   <li>The block is checked on its own, and then its header is checked against its parent. A block that fails either
 *       check is not stored.
 *   <li>The whole block is checked against its parent. If that fails, its hash is marked as invalid.
 *   <li>The branch with the most work is connected. A block that is rejected at this step is also marked as invalid.
 * </ol>
 */
final class BlockTree {
    /** The maximum number of headers kept, valid or not, since everything stays in memory. */
    static final int MAX_ENTRIES = 250_000;

    /** The maximum number of unvalidated blocks kept. Older ones are evicted, except for the genesis block. */
    static final int MAX_UNCHECKED_BLOCKS = 10_000;

    private static final int PLACEHOLDER_BLOCKS = 144;

    private static final SubmitResult DUPLICATE = new SubmitResult(Outcome.DUPLICATE, "duplicate");

    private final Map<Hash256, ChainEntry> entries = new HashMap<>();
    private final BlockRules rules;
    private final BestChain best;
    private long arrivals;

    BlockTree(BlockRules rules, CoinSet coins) {
        this.rules = rules;
        RegtestBlock genesis = Genesis.of(rules.consensus().network());
        ChainEntry root = new ChainEntry(genesis, null, 0, Work.ZERO);
        root.receive(genesis, arrivals++);
        entries.put(root.hash(), root);
        this.best = new BestChain(root, new TransactionRules(rules.consensus()), coins, entries.values());
        skipToStart(genesis);
    }

    /** Adds placeholders for the last blocks up to the start height, which pools and wallets look up. */
    private void skipToStart(RegtestBlock genesis) {
        Consensus consensus = rules.consensus();
        int first = Math.max(1, consensus.startHeight() - PLACEHOLDER_BLOCKS + 1);
        for (int height = first; height <= consensus.startHeight(); height++) {
            ChainEntry parent = best.tip();
            BlockHeader header = new BlockHeader(
                    consensus.version(),
                    parent.hash(),
                    genesis.header().merkleRoot(),
                    parent.header().time() + 1,
                    consensus.bits(height),
                    0);
            RegtestBlock block = new RegtestBlock(header, header.hash(), genesis.transactions());
            ChainEntry entry = new ChainEntry(block, parent, height, parent.work());
            entry.receive(block, arrivals++);
            entries.put(entry.hash(), entry);
            best.append(entry);
        }
    }

    BlockRules rules() {
        return rules;
    }

    BestChain best() {
        return best;
    }

    @Nullable
    ChainEntry find(Hash256 hash) {
        return entries.get(hash);
    }

    /** Validates and stores a block, and reorganises if it makes another branch the best. */
    SubmitResult submit(RegtestBlock block, long nowSeconds) {
        ChainEntry existing = entries.get(block.hash());
        if (existing != null && existing.isFailed()) {
            return rejected("duplicate-invalid");
        }
        if (existing != null && existing.wasConnected()) {
            return DUPLICATE;
        }
        try {
            rules.checkWork(block);
            rules.check(block);
            ChainEntry entry = existing != null ? existing : acceptHeader(block, nowSeconds);
            return entry.block() != null ? DUPLICATE : acceptBlock(entry, block);
        } catch (RejectedException e) {
            return rejected(e.reason());
        }
    }

    /**
     * Validates a block on the current tip as {@link #submit} does, but ignores proof of work and stores nothing.
     *
     * @return empty if it is valid, otherwise the rejection reason
     */
    String propose(RegtestBlock block, long nowSeconds) {
        ChainEntry existing = entries.get(block.hash());
        if (existing != null) {
            return existing.isFailed()
                    ? "duplicate-invalid"
                    : existing.wasConnected() ? "duplicate" : "duplicate-inconclusive";
        }
        ChainEntry tip = best.tip();
        if (!tip.hash().equals(block.header().previousBlock())) {
            return "inconclusive-not-best-prevblk";
        }
        try {
            rules.checkHeader(block.header(), tip, nowSeconds);
            rules.check(block);
            rules.checkOnParent(block, tip);
            best.testConnect(block);
            return "";
        } catch (RejectedException e) {
            return e.reason();
        }
    }

    /**
     * Makes a block the tip without validation. Used only by {@link UncheckedChain}, all of whose blocks are added this
     * way.
     */
    void appendUnchecked(RegtestBlock block, int height) {
        ChainEntry entry = new ChainEntry(block, null, height, best.tip().work());
        entry.receive(block, arrivals++);
        entries.put(entry.hash(), entry);
        best.append(entry);
        ChainEntry evicted = height > MAX_UNCHECKED_BLOCKS ? best.at(height - MAX_UNCHECKED_BLOCKS) : null;
        if (evicted != null) {
            best.remove(evicted);
            entries.remove(evicted.hash());
        }
    }

    private ChainEntry acceptHeader(RegtestBlock block, long nowSeconds) throws RejectedException {
        BlockHeader header = block.header();
        ChainEntry parent = entries.get(header.previousBlock());
        if (parent == null) {
            throw RejectedException.invalid("prev-blk-not-found");
        }
        RejectedException.invalidIf(best.inactiveBranch(parent).stream().anyMatch(ChainEntry::isFailed), "bad-prevblk");
        RejectedException.invalidIf(parent.height() < rules.consensus().startHeight(), "bad-fork-prior-to-checkpoint");
        rules.checkHeader(header, parent, nowSeconds);
        if (entries.size() >= MAX_ENTRIES) {
            throw new IllegalStateException("the regtest chain has reached its limit of " + MAX_ENTRIES + " blocks");
        }
        ChainEntry entry = new ChainEntry(block, parent, parent.height() + 1, parent.work());
        entries.put(entry.hash(), entry);
        return entry;
    }

    private SubmitResult acceptBlock(ChainEntry entry, RegtestBlock block) {
        try {
            rules.checkOnParent(block, Objects.requireNonNull(entry.parent()));
        } catch (RejectedException e) {
            if (!e.isMutated()) {
                entry.fail(e.reason());
            }
            return rejected(e.reason());
        }
        entry.receive(block, arrivals++);
        best.consider(entry);
        if (entry.isFailed()) {
            return rejected(entry.failure());
        }
        return best.contains(entry) ? SubmitResult.ACCEPTED : new SubmitResult(Outcome.INCONCLUSIVE, "inconclusive");
    }

    private static SubmitResult rejected(String reason) {
        return new SubmitResult(Outcome.REJECTED, reason);
    }

    /**
     * Builds the genesis block of a regtest network. For chains of which only the genesis hash is known, Bitcoin's
     * block is used under that hash; no rule can detect this, because genesis outputs are never spent.
     */
    private static final class Genesis {
        private static final int TIME = 1_296_688_602;
        private static final long SUBSIDY = 5_000_000_000L;
        private static final long DOGECOIN_SUBSIDY = 8_800_000_000L;

        private static final String BITCOIN_TEXT =
                "The Times 03/Jan/2009 Chancellor on brink of second bailout for banks";
        private static final String BITCOIN_KEY = "04678afdb0fe5548271967f1a67130b7105cd6a828e03909a67962e0ea1f61deb6"
                + "49f6bc3f4cef38c4f35504e51ec112de5c384df7ba0b8d578a4c702b6bf11d5f";
        private static final String LITECOIN_TEXT =
                "NY Times 05/Oct/2011 Steve Jobs, Apple\u2019s Visionary, Dies at 56";
        private static final String LITECOIN_KEY = "040184710fa689ad5023690c80f3a49c8f13f8d45b8c857fbcbc8bc4a8e4d3eb4b"
                + "10f4d4604fa08dce601aaf0f470216fe1b51850b4acf21b179c45070ac7b03a9";
        private static final String PEPECOIN_TEXT =
                "WSJ 1/22/24 - Fed Review Clears Central Bank Officials of Violating Rules";
        private static final String PEPECOIN_KEY = "0436d04f40a76a1094ea10b14a513b62bfd0b47472dda1c25aa9cf8266e53f3c43"
                + "53680146177f8a3b328ed2c6e02f2b8e051d9d5ffc61a4e6ccabd03409109a5a";

        private static final String DASH_TEXT =
                "Wired 09/Jan/2014 The Grand Experiment Goes Live: Overstock.com Is Now Accepting Bitcoins";
        private static final int DASH_TIME = 1_417_713_337;
        private static final int DASH_NONCE = 1_096_447;

        private Genesis() {}

        static RegtestBlock of(Network network) {
            return switch (network.name()) {
                case "litecoin-regtest" -> block(network, coinbase(LITECOIN_TEXT, LITECOIN_KEY, SUBSIDY), TIME, 0);
                case "dogecoin-regtest" ->
                    block(network, coinbase("Nintondo", LITECOIN_KEY, DOGECOIN_SUBSIDY), TIME, 2);
                case "pepecoin-regtest" ->
                    block(network, coinbase(PEPECOIN_TEXT, PEPECOIN_KEY, DOGECOIN_SUBSIDY), TIME, 0);
                case "dash-regtest" ->
                    block(network, coinbase(DASH_TEXT, LITECOIN_KEY, SUBSIDY), DASH_TIME, DASH_NONCE);
                default -> block(network, coinbase(BITCOIN_TEXT, BITCOIN_KEY, SUBSIDY), TIME, 2);
            };
        }

        private static RegtestTransaction coinbase(String text, String key, long subsidy) {
            byte[] message = text.getBytes(StandardCharsets.UTF_8);
            byte[] script = new ByteWriter()
                    .writeVarBytes(Hex.decode("ffff001d"))
                    .writeVarBytes(new byte[] {4})
                    .writeBytes(message.length < Scripts.OP_PUSHDATA1 ? new byte[0] : new byte[] {Scripts.OP_PUSHDATA1})
                    .writeVarBytes(message)
                    .toBytes();
            byte[] output = Scripts.withPush("", Hex.decode(key), "ac"); // OP_CHECKSIG
            return new RegtestTransaction(
                    1,
                    List.of(new TxInput(OutPoint.NONE, script, TxInput.FINAL_SEQUENCE, List.of())),
                    List.of(new TxOutput(subsidy, output)),
                    0);
        }

        private static RegtestBlock block(Network network, RegtestTransaction coinbase, int time, int nonce) {
            BlockHeader header =
                    new BlockHeader(1, Hash256.ZERO, coinbase.txid(), time, Consensus.POW_LIMIT_BITS, nonce);
            return new RegtestBlock(header, network.genesis(), List.of(coinbase));
        }
    }
}
