package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.internal.Answers;
import io.otedama.internal.Timeouts;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A regtest chain without validation, for benchmarks, where it must not take CPU time or memory from the pool under
 * test. It accepts every block and stores an empty one under its hash. The next template is prepared in advance, so
 * that a new block can be announced immediately. Thread-safe.
 */
@Internal
public final class UncheckedChain {
    private static final int MAIN_HEIGHT = 900_000;
    private static final int TEST_HEIGHT = 200;

    /** So long ago every block was found: any time that a miner writes is good. */
    private static final long AGE_SECONDS = 1_800;

    /** Not in the first moment of a block, when pools want the processor. */
    private static final long PREPARE_AFTER_MILLIS = 500;

    private static final List<String> AS_THEY_ARE = List.of(
            "getbestblockhash",
            "getblockcount",
            "getblockhash",
            "getnetworkinfo",
            "validateaddress",
            "waitfornewblock");

    /** Calls that describe a block. */
    private static final List<String> OF_BLOCKS = List.of("getblockheader", "getblock", "getblockchaininfo");

    /** Of a block. A pool would draw conclusions from what the empty one says of these. */
    private static final List<String> UNKNOWN = List.of(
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

    private static final Logger LOG = LoggerFactory.getLogger(UncheckedChain.class);

    private final RegtestChain chain;
    private final long seed;
    private final int transactions;
    private final int scriptBytes;

    /** Guarded by the chain's lock. */
    private ObjectNode template = Json.object();

    private volatile FutureTask<ObjectNode> next;

    /**
     * @param network Bitcoin, or its regtest
     * @param seed the same one gives the same templates
     * @param transactions of each template
     * @param scriptBytes in the witness of each transaction, 0 to 252: larger blocks
     */
    public UncheckedChain(Network network, int bits, long seed, int transactions, int scriptBytes) {
        this.chain = RegtestChain.builder()
                .network(network)
                .bits(bits)
                .transactionsPerBlock(0)
                .open();
        this.seed = seed;
        this.transactions = transactions;
        this.scriptBytes = scriptBytes;
        this.next = prepare((network.test() ? TEST_HEIGHT : MAIN_HEIGHT) + 1);
        newBlock();
    }

    /**
     * The calls of the regtest's daemon that need neither coins nor a wallet, by name.
     *
     * @param acceptBlocks true: a submitted block on the tip becomes the tip
     */
    public Map<String, RpcMethod> methods(boolean acceptBlocks) {
        Map<String, RpcMethod> methods = RegtestServer.methods(chain, MiningCalls.FOR_EVER);
        methods.keySet().removeIf(name -> !AS_THEY_ARE.contains(name) && !OF_BLOCKS.contains(name));
        for (String call : OF_BLOCKS) {
            RpcMethods.change(methods, call, answer -> answer.remove(UNKNOWN));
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

    /** Its hash and height, as calls name them. */
    public ObjectNode tip() {
        return MiningCalls.tip(chain);
    }

    /** Somebody else finds a block: new tip, long polls are answered. */
    public void newBlock() {
        chain.locked(s -> {
            byte[] hash = Sha256d.of(("block " + seed + " " + nextHeight()).getBytes(StandardCharsets.US_ASCII))
                    .toBytes();
            hash[hash.length - 1] = 0; // the most significant bytes: looks like work
            hash[hash.length - 2] = 0;
            return advance(s, Hash256.ofInternal(hash));
        });
    }

    /** Waits until the next template is made, so that making it disturbs no measurement. */
    public void awaitPrepared() {
        prepared();
    }

    private @Nullable ObjectNode template(JsonNode request) throws InterruptedException {
        if (request.path("mode").asText().equals("proposal")) {
            return null; // every proposal is fine
        }
        Hash256 tip = chain.tip().hash();
        if (request.path("longpollid").asText().startsWith(tip.toString())) {
            chain.awaitTipChange(tip, MiningCalls.FOR_EVER);
        }
        return chain.locked(s -> template.deepCopy().put("curtime", s.nowSeconds()));
    }

    private void submit(byte[] block, boolean accept) {
        if (block.length >= BlockHeader.BYTES) {
            BlockHeader header = BlockHeader.parse(block, 0);
            synchronized (chain.state()) {
                if (accept && header.previousBlock().equals(chain.tip().hash())) {
                    chain.locked(s -> advance(s, header.hash()));
                }
            }
            LOG.info("A block of {} bytes was submitted; the height is now {}", block.length, chain.height());
        }
    }

    private int nextHeight() {
        return prepared().path("height").intValue() - 1;
    }

    /** Returns the new template; waits when blocks come faster than templates are made. */
    private ObjectNode advance(ChainState s, Hash256 hash) {
        int height = nextHeight();
        long time = s.nowSeconds() - AGE_SECONDS - 1;
        Hash256 parent = s.tip().height() == 0 ? Hash256.ZERO : s.tip().hash();
        BlockPlan plan = new BlockPlan(chain.consensus(), parent, height, List.of(), time, time, 0);
        RegtestBlock empty = chain.forge()
                .unsolved(plan, Scripts.anyoneCanSpend(), chain.consensus().version());
        s.tree().believe(new RegtestBlock(empty.header(), hash, empty.transactions()), height);
        template = prepared();
        next = prepare(height + 2);
        template.put("previousblockhash", hash.toString());
        template.put("longpollid", hash.toString() + height);
        return template.put("mintime", time + 1);
    }

    /** The next template, which is made now unless somebody has begun. */
    private ObjectNode prepared() {
        FutureTask<ObjectNode> task = next;
        task.run();
        return Answers.await(task, Long.MAX_VALUE, "no template");
    }

    /** A template for that height on a block that is not known yet, its transactions rendered once for all answers. */
    private FutureTask<ObjectNode> prepare(int height) {
        FutureTask<ObjectNode> task = new FutureTask<>(() -> {
            List<MempoolEntry> payments = SyntheticPayments.make(seed * 31 + height, transactions, scriptBytes);
            ObjectNode json = new BlockPlan(chain.consensus(), Hash256.ZERO, height, payments, 0, 0, 0).toJson();
            byte[] rendered = Json.write(json.path("transactions"));
            return json.putRawValue("transactions", new RawValue(new String(rendered, StandardCharsets.US_ASCII)));
        });
        Timeouts.after(PREPARE_AFTER_MILLIS)
                .execute(() -> ForkJoinPool.commonPool().execute(task));
        return task;
    }
}
