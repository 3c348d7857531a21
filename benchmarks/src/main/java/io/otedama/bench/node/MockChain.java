package io.otedama.bench.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.RecentMap;
import io.otedama.job.WitnessCommitment;
import io.otedama.node.regtest.rpc.CoreAnswers;
import io.otedama.node.regtest.rpc.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A chain of block hashes without blocks: the tip, the template on it, and the heights of the last blocks. Any thread; one lock. The
 * next template is made while the present one is in use, so that a new block is told at once; not in the first moment, when pools
 * want the processor.
 */
public final class MockChain {
    /** Blocks that are remembered; the node has never heard of older ones, block 0 apart. */
    private static final int MAX_BLOCKS = 10_000;

    private static final int MAIN_HEIGHT = 900_000;
    private static final int TEST_HEIGHT = 200;
    private static final int VERSION = 0x20000000;
    private static final long HALF_HOUR = 1_800;
    private static final long MAKE_AFTER_MILLIS = 500;

    private final MockNodeConfig config;

    private final Executor making;
    private final Map<Hash256, Integer> heights = RecentMap.byAge(MAX_BLOCKS);
    private final Map<Integer, Hash256> hashes = RecentMap.byAge(MAX_BLOCKS);
    private int height;
    private Hash256 tip = Hash256.ZERO;
    private ObjectNode template = Json.object();
    private volatile FutureTask<ObjectNode> next;

    /**
     * @param making where templates are made
     */
    MockChain(MockNodeConfig config, Executor making) {
        this.config = config;

        this.making = making;
        this.height = (config.network().test() ? TEST_HEIGHT : MAIN_HEIGHT) - 1;
        this.next = prepare(height + 2);
        newBlock();
    }

    MockNodeConfig config() {
        return config;
    }

    synchronized int height() {
        return height;
    }

    synchronized Hash256 tip() {
        return tip;
    }

    /** As {@code getblocktemplate} answers it at this moment. */
    synchronized ObjectNode template() {
        ObjectNode now = template.deepCopy();
        return now.put("curtime", Math.max(now.path("mintime").asLong(), System.currentTimeMillis() / 1_000));
    }

    /** Hash of the block at a height, null when there is none or it is forgotten. */
    synchronized @Nullable Hash256 hashAt(int of) {
        return of == 0 ? config.network().genesis() : hashes.get(of);
    }

    /** Height of a block, -1 when the node has never heard of it. */
    synchronized int heightOf(Hash256 hash) {
        return hash.equals(config.network().genesis()) ? 0 : heights.getOrDefault(hash, -1);
    }

    /** Somebody else finds a block: new tip, long polls are answered. */
    public synchronized void newBlock() {
        byte[] hash = Sha256d.of(("block " + config.seed() + " " + (height + 1)).getBytes(StandardCharsets.US_ASCII))
                .toBytes();
        hash[hash.length - 1] = 0; // the most significant bytes: looks like work
        hash[hash.length - 2] = 0;
        advance(Hash256.ofInternal(hash));
    }

    /** Believes a block: it becomes the tip when it builds on it. */
    synchronized void submit(BlockHeader header) {
        if (config.acceptBlocks() && header.previousBlock().equals(tip)) {
            advance(header.hash());
        }
    }

    /** Waits until the template has another id than {@code longPollId}, but not longer than told. */
    synchronized void awaitOtherThan(String longPollId, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long left = millis;
        while (left > 0 && longPollId().equals(longPollId)) {
            wait(left);
            left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        }
    }

    /** Earliest time of the next block, seconds since 1970. */
    synchronized long minTime() {
        return template.path("mintime").asLong();
    }

    synchronized String longPollId() {
        return template.path("longpollid").asText();
    }

    /** Waits until the next template is made, so that making it disturbs no measurement. */
    public void awaitPrepared() {
        made(next);
    }

    /** Makes it now unless somebody has begun. */
    private static ObjectNode made(FutureTask<ObjectNode> task) {
        task.run();
        try {
            return task.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("no template", e);
        }
    }

    /** Waits when blocks come faster than templates are made. */
    private void advance(Hash256 hash) {
        height++;
        tip = hash;
        heights.put(tip, height);
        hashes.put(height, tip);

        template = made(next);
        template.put("previousblockhash", tip.toString());
        template.put("longpollid", tip + Integer.toString(height));
        template.put("mintime", System.currentTimeMillis() / 1_000 - HALF_HOUR);
        next = prepare(height + 2);
        notifyAll();
    }

    private FutureTask<ObjectNode> prepare(int of) {
        FutureTask<ObjectNode> task = new FutureTask<>(() -> make(of));
        CompletableFuture.delayedExecutor(MAKE_AFTER_MILLIS, TimeUnit.MILLISECONDS, making)
                .execute(task);
        return task;
    }

    /** A template for that height on a block that is not known yet, its transactions rendered once for all answers. */
    private ObjectNode make(int of) {
        List<CoreAnswers.Listed> payments =
                MockPayments.make(config.seed() * 31 + of, config.transactions(), config.scriptBytes());
        List<TemplateTransaction> inBlock =
                payments.stream().map(CoreAnswers.Listed::transaction).toList();
        long fees = inBlock.stream().mapToLong(TemplateTransaction::fee).sum();
        BlockTemplate made = BlockTemplate.builder()
                .version(VERSION)
                .previousBlock(Hash256.ZERO)
                .height(of)
                .bits(config.bits())
                .coinbaseValue(config.network().subsidy(of) + fees)
                .witnessCommitment(WitnessCommitment.of(inBlock))
                .build();
        ObjectNode json = CoreAnswers.template(made, payments, "");
        byte[] transactions = Json.write(json.path("transactions"));
        json.putRawValue("transactions", new RawValue(new String(transactions, StandardCharsets.US_ASCII)));
        return json;
    }
}
