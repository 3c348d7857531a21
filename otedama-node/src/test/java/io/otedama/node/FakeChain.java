package io.otedama.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.error.AddressException;
import io.otedama.node.FakeNode.RpcError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The chain of a {@link FakeNode}: block hashes by height, stale blocks, and a fee total that represents the mempool.
 */
public final class FakeChain {
    private static final AtomicLong UNIQUE = new AtomicLong();
    /** A time in the past, so that tests do not depend on today's date. */
    static final long TIME = 1_700_000_000L;

    private static final long LONG_POLL_MS = 30_000;

    private final Network network;
    private final List<Hash256> bestChain = new ArrayList<>();
    private final Map<Hash256, Integer> staleBlocks = new HashMap<>();
    private String forkStatus = "invalid";
    private boolean initialDownload;
    private int headersAhead;
    private boolean closed;
    private long fees;
    private volatile long tipTime;
    private volatile long medianTime;
    private final Map<String, Object> extraTemplateFields = new HashMap<>();
    private String proposalResponse = "";
    private volatile String version = "/Satoshi:31.0.0/";

    public FakeChain(Network network) {
        this.network = network;
        bestChain.add(network.genesis());
        mine(3);
    }

    public synchronized Hash256 tip() {
        return bestChain.get(bestChain.size() - 1);
    }

    public synchronized int height() {
        return bestChain.size() - 1;
    }

    public synchronized void mine(int blocks) {
        for (int i = 0; i < blocks; i++) {
            byte[] seed =
                    ByteBuffer.allocate(8).putLong(UNIQUE.incrementAndGet()).array();
            bestChain.add(Sha256d.of(seed));
        }
        notifyAll();
    }

    /** Adopts the other node's best chain. Blocks that differ become stale. */
    public synchronized void follow(FakeChain other) {
        List<Hash256> theirs;
        synchronized (other) {
            theirs = new ArrayList<>(other.bestChain);
        }
        for (int h = 0; h < bestChain.size(); h++) {
            if (h >= theirs.size() || !theirs.get(h).equals(bestChain.get(h))) {
                staleBlocks.put(bestChain.get(h), h);
            }
        }
        bestChain.clear();
        bestChain.addAll(theirs);
        notifyAll();
    }

    /** Removes blocks from the tip. The node still knows them and reports that they are not in the best chain. */
    public synchronized void invalidate(int blocks) {
        for (int i = 0; i < blocks; i++) {
            staleBlocks.put(tip(), height());
            bestChain.remove(bestChain.size() - 1);
        }
        notifyAll();
    }

    /** Drops blocks from the tip as if the node had never seen them, as after a restore from an old disk. */
    public synchronized void forget(int blocks) {
        for (int i = 0; i < blocks; i++) {
            bestChain.remove(bestChain.size() - 1);
        }
        notifyAll();
    }

    /** Restores the stale blocks to the best chain, like {@code reconsiderblock}. */
    public synchronized void reconsider() {
        staleBlocks.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(block -> bestChain.add(block.getKey()));
        staleBlocks.clear();
        notifyAll();
    }

    /**
     * Sets the status that {@code getchaintips} reports for stale blocks, such as {@code headers-only} while a node
     * catches up.
     */
    public synchronized void forkStatus(String status) {
        forkStatus = status;
    }

    public synchronized void initialDownload(boolean value) {
        initialDownload = value;
    }

    /** Sets the number of headers for which the node has no block yet. */
    public synchronized void headersAhead(int blocks) {
        headersAhead = blocks;
    }

    /** Sets the time that headers report, in epoch seconds; initially 0. */
    public void tipTime(long seconds) {
        tipTime = seconds;
    }

    /** Makes headers also report this median time, in epoch seconds, and their previous block. */
    public void medianTime(long seconds) {
        medianTime = seconds;
    }

    /** Adds an extra field to templates. */
    public synchronized void addTemplateField(String field, Object value) {
        extraTemplateFields.put(field, value);
    }

    /** Sets the response to block proposals; empty to accept them. */
    public synchronized void respondToProposalsWith(String response) {
        proposalResponse = response;
    }

    /** Sets the version that {@code getnetworkinfo} reports. */
    public void version(String name) {
        version = name;
    }

    /** Simulates a new transaction: the template changes, but the tip does not. */
    public synchronized void addFee(long units) {
        fees += units;
        notifyAll();
    }

    /** Returns a {@code getblockchaininfo} result with headers ahead of the blocks and the warning listed twice. */
    synchronized Map<String, Object> infoWith(int headersAhead, String warning) {
        return Map.of(
                "bestblockhash", tip().toString(),
                "blocks", height(),
                "headers", height() + headersAhead,
                "warnings", List.of(warning, warning));
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    synchronized Object call(String method, JsonNode params) throws InterruptedException {
        return switch (method) {
            case "getblockhash" -> blockAt(params.get(0).asInt());
            case "getbestblockhash" -> tip().toString();
            case "getblockchaininfo" ->
                Map.of(
                        "bestblockhash",
                        tip().toString(),
                        "blocks",
                        height(),
                        "headers",
                        bestHeader(),
                        "initialblockdownload",
                        initialDownload,
                        "chainwork",
                        chainWork(height()));
            case "getblockheader" -> header(Hash256.ofDisplay(params.get(0).asText()));
            case "getchaintips" -> tips();
            case "getnetworkinfo" -> Map.of("subversion", version, "connections", 8);
            case "validateaddress" -> Map.of("isvalid", isAddress(params.get(0).asText()));
            case "waitfornewblock" -> awaitNewBlock(params.get(0).asLong());
            case "getblocktemplate" -> template(params.get(0));
            case "submitblock" -> submit(Hex.decode(params.get(0).asText()));
            default -> throw new RpcError(-32601, "Method not found");
        };
    }

    private boolean isAddress(String text) {
        try {
            Address.parse(text, network);
            return true;
        } catch (AddressException e) {
            return false;
        }
    }

    private String blockAt(int height) {
        if (height > height()) {
            throw new RpcError(-8, "Block height out of range");
        }
        return bestChain.get(height).toString();
    }

    /**
     * Returns after at most three quarters of the timeout, because a busy host wakes threads late and the caller relies
     * on the full timeout.
     */
    private Map<String, Object> awaitNewBlock(long timeoutMs) throws InterruptedException {
        Hash256 initialTip = tip();
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs) * 3 / 4;
        for (long remainingNs = 1; remainingNs > 0 && tip().equals(initialTip) && !closed; ) {
            remainingNs = deadlineNs - System.nanoTime();
            TimeUnit.NANOSECONDS.timedWait(this, remainingNs);
        }
        return Map.of("hash", tip().toString(), "height", height());
    }

    private Map<String, Object> header(Hash256 hash) {
        int height = bestChain.indexOf(hash);
        if (height >= 0) {
            return header(height, bestChain.size() - height);
        }
        if (staleBlocks.containsKey(hash)) {
            return header(staleBlocks.get(hash), -1);
        }
        throw new RpcError(-5, "Block not found");
    }

    private Map<String, Object> header(int height, int confirmations) {
        Map<String, Object> header = new HashMap<>(Map.of(
                "height", height,
                "confirmations", confirmations,
                "chainwork", chainWork(height),
                "time", tipTime));
        if (medianTime > 0 && height > 0 && height < bestChain.size()) {
            header.put("mediantime", medianTime);
            header.put("previousblockhash", bestChain.get(height - 1).toString());
        }
        return header;
    }

    /** Every block is worth two hashes, as on a real regtest. */
    private static String chainWork(int height) {
        return "%064x".formatted(2 * (height + 1));
    }

    private int bestHeader() {
        return staleBlocks.values().stream()
                .filter(height -> !forkStatus.equals("invalid"))
                .reduce(height() + headersAhead, Math::max);
    }

    private List<Map<String, Object>> tips() {
        List<Map<String, Object>> tips = new ArrayList<>();
        tips.add(Map.of("height", height(), "hash", tip().toString(), "status", "active"));
        staleBlocks.forEach((hash, h) -> tips.add(Map.of("height", h, "hash", hash.toString(), "status", forkStatus)));
        if (headersAhead > 0) {
            tips.add(Map.of("height", height() + headersAhead, "hash", "ab".repeat(32), "status", "headers-only"));
        }
        return tips;
    }

    private Object template(JsonNode request) throws InterruptedException {
        if (request.path("mode").asText().equals("proposal")) {
            return proposalResponse.isEmpty() ? null : proposalResponse;
        }
        if (!request.path("rules").toString().contains("segwit")) {
            throw new RpcError(-8, "getblocktemplate must be called with the segwit rule set");
        }
        if (network.name().startsWith("litecoin")
                && !request.path("rules").toString().contains("mweb")) {
            throw new RpcError(-8, "getblocktemplate must be called with the mweb rule set");
        }
        String requestedLongPollId = request.path("longpollid").asText();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONG_POLL_MS);
        while (requestedLongPollId.equals(longPollId()) && !closed && System.nanoTime() < deadline) {
            wait(LONG_POLL_MS);
        }
        Map<String, Object> t = new LinkedHashMap<>();
        t.put("version", 0x20000000);
        t.put("rules", List.of("csv", "!segwit"));
        t.put("previousblockhash", tip().toString());
        t.put("transactions", List.of());
        t.put("coinbaseaux", Map.of());
        t.put("coinbasevalue", 5_000_000_000L + fees);
        t.put("longpollid", longPollId());
        t.put("target", "7fffff" + "0".repeat(58));
        t.put("bits", "207fffff");
        t.put("mintime", TIME);
        t.put("curtime", TIME + height());
        t.put("height", height() + 1);
        t.putAll(extraTemplateFields);
        return t;
    }

    private String longPollId() {
        return tip().toString() + fees;
    }

    private String submit(byte[] block) {
        if (block.length < BlockHeader.BYTES) {
            throw new RpcError(-22, "Block decode failed");
        }
        BlockHeader header = BlockHeader.parse(block, 0);
        if (bestChain.contains(header.hash())) {
            return "duplicate";
        }
        if (!header.previousBlock().equals(tip())) {
            return bestChain.contains(header.previousBlock()) ? "inconclusive" : "prev-blk-not-found";
        }
        bestChain.add(header.hash());
        notifyAll();
        return null;
    }
}
