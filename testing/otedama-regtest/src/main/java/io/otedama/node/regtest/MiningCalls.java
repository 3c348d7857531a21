package io.otedama.node.regtest;

import static io.otedama.node.regtest.rpc.RpcError.badParameterIf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.spi.SubmitResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** The mining RPC methods, such as {@code getblocktemplate} and {@code submitblock}. Thread-safe. */
final class MiningCalls {
    /** The maximum number of concurrent long polls; further ones return immediately. */
    static final int MAX_LONG_POLLS = 16;

    static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private static final int MAX_GENERATED = 10_000;
    private static final Duration WAKE_UP_INTERVAL = Duration.ofMillis(100);

    private final RegtestChain chain;
    private final long mempoolPauseNs;
    private final Semaphore longPolls = new Semaphore(MAX_LONG_POLLS);

    /** @param mempoolPause the time after which a long poll also returns for new transactions */
    MiningCalls(RegtestChain chain, Duration mempoolPause) {
        this.chain = chain;
        this.mempoolPauseNs = mempoolPause.toNanos();
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("getblocktemplate", this::getBlockTemplate);
        methods.put("getmininginfo", a -> chain.locked(MiningCalls::miningInfo));
        methods.put("waitfornewblock", this::waitForNewBlock);
        methods.put("submitblock", this::submitBlock);
        methods.put("generatetoaddress", this::generateToAddress);
    }

    private @Nullable Object getBlockTemplate(RpcArguments arguments) throws InterruptedException {
        JsonNode request = arguments.at(0);
        String mode = request.path("mode").asText("template");
        if (mode.equals("proposal")) {
            return propose(request.path("data").asText(""));
        }
        badParameterIf(!mode.equals("template"), "Invalid mode");
        checkRules(request.path("rules"));
        if (request.path("longpollid").isTextual()) {
            awaitNewTemplate(request.path("longpollid").asText());
        }
        return chain.locked(ChainState::plan).toJson();
    }

    private static JsonNode miningInfo(ChainState state) {
        int height = state.tip().height();
        ObjectNode out = Json.object().put("blocks", height).put("chain", "regtest");
        out.putObject("next")
                .put("height", height + 1)
                .put("bits", Hex.encode8(state.consensus().bits(height + 1)));
        return out;
    }

    /** Waits for a new tip. A time-out of 0 waits forever, as on a real node. */
    private JsonNode waitForNewBlock(RpcArguments arguments) throws InterruptedException {
        long millis = arguments.integer(0, "timeout");
        chain.awaitTipChange(chain.tip().hash(), millis == 0 ? FOREVER : Duration.ofMillis(millis));
        return tip(chain);
    }

    static ObjectNode tip(RegtestChain chain) {
        return chain.locked(s -> Json.object()
                .put("hash", s.tip().hash().toString())
                .put("height", s.tip().height()));
    }

    private void checkRules(JsonNode rules) {
        if (!chain.network().rules().segwit()) {
            return;
        }
        List<String> requestedRules = new ArrayList<>();
        rules.forEach(rule -> requestedRules.add(rule.asText()));
        if (chain.consensus().isLitecoin() && !requestedRules.containsAll(List.of("segwit", "mweb"))) {
            throw new RpcError(
                    RpcError.BAD_PARAMETER,
                    "getblocktemplate must be called with the segwit & mweb rule sets"
                            + " (call with {\"rules\": [\"mweb\", \"segwit\"]})");
        }
        if (!requestedRules.contains("segwit")) {
            throw new RpcError(
                    RpcError.BAD_PARAMETER,
                    "getblocktemplate must be called with the segwit rule set (call with {\"rules\": [\"segwit\"]})");
        }
    }

    private void awaitNewTemplate(String longPollId) throws InterruptedException {
        int split = Math.min(longPollId.length(), 2 * Hash256.BYTES);
        Hash256 tip = RpcArguments.hash(longPollId.substring(0, split), "longpollid");
        String sequence = longPollId.substring(split);
        if (!longPolls.tryAcquire()) {
            return;
        }
        try {
            long start = chain.clock().nanoTime();
            while (!chain.awaitTipChange(tip, WAKE_UP_INTERVAL)) {
                boolean mempoolPauseElapsed = chain.clock().nanoTime() - start >= mempoolPauseNs;
                if (mempoolPauseElapsed
                        && !chain.locked(ChainState::plan).longPollId().endsWith(tip + sequence)) {
                    return;
                }
            }
        } finally {
            longPolls.release();
        }
    }

    private @Nullable String propose(String hex) {
        return new RpcArguments(Json.array().add(hex))
                .decoded(0, "hexdata", chain::proposeBlock, "Block decode failed")
                .orElse(null);
    }

    private @Nullable String submitBlock(RpcArguments arguments) {
        SubmitResult result = chain.submit(decode(arguments));
        return result.reason().isEmpty() ? null : result.reason();
    }

    private RegtestBlock decode(RpcArguments arguments) {
        return arguments.decoded(0, "hexdata", chain::parse, "Block decode failed");
    }

    private List<String> generateToAddress(RpcArguments arguments) {
        int count = arguments.integer(0, "nblocks");
        badParameterIf(count < 0 || count > MAX_GENERATED, "nblocks must be 0 to " + MAX_GENERATED);
        byte[] script = RpcArguments.script(
                arguments.text(1, "address"), chain.network(), RpcError.UNKNOWN_KEY, "Error: Invalid address");
        List<String> hashes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            hashes.add(chain.mineBlock(script).hash().toString());
        }
        return hashes;
    }
}
