package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Log;
import io.otedama.internal.Timeouts;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A regtest chain without validation, for benchmarks, where it must not take CPU time or memory from the pool under
 * test. It accepts every block and stores an empty one under its hash. The next template is prepared in advance, so
 * that a new block can be announced immediately. Thread-safe.
 */
@Internal
public final class UncheckedChain {
    private static final int MAIN_HEIGHT = 900_000;
    private static final int TEST_HEIGHT = 200;

    /** Some pools derive no coinbase-only job unless they can read the headers of the last eleven blocks. */
    private static final int FIRST_ANCESTORS = 10;

    /** How far every block is backdated, so that any timestamp a miner uses is valid. */
    private static final long AGE_SECONDS = 1_800;

    /** Delays preparing the next template, because the pool under test needs the CPU right after a new block. */
    private static final long PREPARE_AFTER_MILLIS = 500;

    /** Bitcoin Core ends a template's long poll after this time if the mempool has changed. */
    private static final Duration LONG_POLL_FOR_TRANSACTIONS = Duration.ofMinutes(1);

    private static final List<String> UNMODIFIED_METHODS = List.of(
            "getbestblockhash",
            "getblockcount",
            "getblockhash",
            "getnetworkinfo",
            "validateaddress",
            "waitfornewblock");

    /** The RPC methods that describe a block. */
    private static final List<String> BLOCK_METHODS = List.of("getblockheader", "getblock", "getblockchaininfo");

    /** The block fields removed from responses, because the placeholder block's values would mislead a pool. */
    private static final List<String> HIDDEN_BLOCK_FIELDS = List.of(
            "version",
            "versionHex",
            "merkleroot",
            "time",
            "nonce",
            "chainwork",
            "nTx",
            "strippedsize",
            "size",
            "weight");

    private static final Log LOG = Log.of(UncheckedChain.class);

    private final RegtestChain chain;
    private final long seed;
    private final int transactionCount;
    private final int scriptBytes;

    /** Guarded by the chain's lock. */
    private Template template;

    private volatile FutureTask<Template> nextTemplate;

    /** The contents of the block at one height, whose parent need not be known yet. Not thread-safe. */
    private final class Template {
        private final int height;
        private final SyntheticMempool mempool;
        private ObjectNode json;
        private long renderedSequence;
        private long minTime;

        Template(int height) {
            this.height = height;
            this.mempool = new SyntheticMempool(seed * 31 + height, transactionCount, scriptBytes);
            this.json = render();
        }

        /** Serialises the transactions once for all responses. */
        private ObjectNode render() {
            ObjectNode plan =
                    new BlockPlan(chain.consensus(), Hash256.ZERO, height, mempool.selected(), 0, 0, 0).toJson();
            byte[] rendered = Json.write(plan.path("transactions"));
            return plan.putRawValue("transactions", new RawValue(new String(rendered, StandardCharsets.US_ASCII)));
        }

        String longPollId(Hash256 parent) {
            return parent.toString() + mempool.sequence();
        }

        ObjectNode response(ChainState state) {
            if (renderedSequence != mempool.sequence()) {
                json = render();
                renderedSequence = mempool.sequence();
            }
            Hash256 parent = state.tip().hash();
            return json.deepCopy()
                    .put("previousblockhash", parent.toString())
                    .put("longpollid", longPollId(parent))
                    .put("mintime", minTime)
                    .put("curtime", state.nowSeconds());
        }
    }

    /**
     * Creates the chain.
     *
     * @param network Bitcoin or Bitcoin regtest
     * @param seed the same seed gives the same first tip and the same transactions
     * @param transactionCount the number of transactions in each template
     * @param scriptBytes extra witness bytes in each transaction, 0 to 252, to make blocks larger
     */
    public UncheckedChain(Network network, int bits, long seed, int transactionCount, int scriptBytes) {
        this.chain = RegtestChain.builder()
                .network(network)
                .bits(bits)
                .transactionsPerBlock(0)
                .open();
        this.seed = seed;
        this.transactionCount = transactionCount;
        this.scriptBytes = scriptBytes;
        int firstTip = network.test() ? TEST_HEIGHT : MAIN_HEIGHT;
        this.nextTemplate = prepare(firstTip + 1);
        this.template = preparedTemplate();
        synchronized (chain.state()) {
            for (int height = firstTip - FIRST_ANCESTORS; height < firstTip; height++) {
                chain.state().tree().appendUnchecked(emptyBlock(chain.state(), height), height);
            }
        }
        // A header's hash depends on the time, but the nodes of pools that work together must begin on the same tip.
        advanceTo(Sha256d.of(("block " + seed + " " + firstTip).getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Returns the regtest daemon's RPC methods that need neither a UTXO set nor a wallet, by name.
     *
     * @param acceptBlocks whether a block submitted on the tip becomes the new tip
     */
    public Map<String, RpcMethod> methods(boolean acceptBlocks) {
        Map<String, RpcMethod> methods = RegtestServer.methods(chain, MiningCalls.FOREVER);
        methods.keySet().removeIf(name -> !UNMODIFIED_METHODS.contains(name) && !BLOCK_METHODS.contains(name));
        for (String call : BLOCK_METHODS) {
            RpcMethods.modifyResult(methods, call, response -> response.remove(HIDDEN_BLOCK_FIELDS));
        }
        methods.put("getblocktemplate", a -> template(a.at(0)));
        methods.put("submitblock", a -> {
            submit(a.decoded(0, "hexdata", bytes -> bytes, "Block decode failed"), acceptBlocks);
            return null;
        });
        return methods;
    }

    public int height() {
        return chain.height();
    }

    /** Returns the tip's hash and height, in RPC format. */
    public ObjectNode tip() {
        return MiningCalls.tip(chain);
    }

    /** Simulates a block from another miner: the tip advances and long polls return. */
    public void newBlock() {
        chain.locked(s -> advance(s, emptyBlock(s, nextHeight())));
    }

    /** Simulates the arrival of transactions, each of which pushes another one out of the template. */
    public void admitTransactions(int count) {
        synchronized (chain.state()) {
            template.mempool.admit(count);
        }
    }

    /** Calls the listener with every new tip. */
    public void onNewTip(Consumer<RegtestBlock> listener) {
        chain.addListener((block, height) -> listener.accept(block));
    }

    /** Waits until the next template is built, so that building it does not disturb a measurement. */
    public void awaitPrepared() {
        preparedTemplate();
    }

    private @Nullable ObjectNode template(JsonNode request) throws InterruptedException {
        if (request.path("mode").asText().equals("proposal")) {
            return null; // Every proposal is accepted.
        }
        String longPollId = request.path("longpollid").asText();
        Hash256 tip = chain.tip().hash();
        boolean waits = longPollId.startsWith(tip.toString());
        while (waits) {
            waits = !chain.awaitTipChange(tip, LONG_POLL_FOR_TRANSACTIONS)
                    && longPollId.equals(chain.locked(s -> template.longPollId(tip)));
        }
        return chain.locked(s -> template.response(s));
    }

    private void submit(byte[] block, boolean accept) {
        if (block.length >= BlockHeader.BYTES) {
            BlockHeader header = BlockHeader.parse(block, 0);
            synchronized (chain.state()) {
                if (accept && header.previousBlock().equals(chain.tip().hash())) {
                    advanceTo(header.hash());
                }
            }
            LOG.info("A block of {} bytes was submitted; the height is now {}", block.length, chain.height());
        }
    }

    private int nextHeight() {
        return preparedTemplate().height - 1;
    }

    /** Advances the tip to a placeholder that is stored under this hash instead of its own. */
    private void advanceTo(Hash256 hash) {
        chain.locked(s -> {
            RegtestBlock empty = emptyBlock(s, nextHeight());
            return advance(s, new RegtestBlock(empty.header(), hash, empty.transactions()));
        });
    }

    /** Advances the tip and returns the new template. Waits if blocks arrive faster than templates are built. */
    private Template advance(ChainState state, RegtestBlock block) {
        int height = nextHeight();
        state.tree().appendUnchecked(block, height);
        template = preparedTemplate();
        nextTemplate = prepare(height + 2);
        template.minTime = block.time() + 1;
        return template;
    }

    /** Returns a block on the tip that has neither transactions nor proof of work. */
    private RegtestBlock emptyBlock(ChainState state, int height) {
        long time = state.nowSeconds() - AGE_SECONDS - 1;
        Hash256 parent = state.tip().height() == 0 ? Hash256.ZERO : state.tip().hash();
        BlockPlan plan = new BlockPlan(chain.consensus(), parent, height, List.of(), time, time, 0);
        return chain.forge()
                .unsolved(plan, Scripts.anyoneCanSpend(), chain.consensus().version());
    }

    /** Returns the next template, building it on this thread unless another has already started. */
    private Template preparedTemplate() {
        FutureTask<Template> task = nextTemplate;
        task.run();
        return FutureResults.await(task, Long.MAX_VALUE, "no template");
    }

    private FutureTask<Template> prepare(int height) {
        FutureTask<Template> task = new FutureTask<>(() -> new Template(height));
        Timeouts.after(PREPARE_AFTER_MILLIS)
                .execute(() -> ForkJoinPool.commonPool().execute(task));
        return task;
    }
}
