package io.otedama.simulation.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethods;
import io.otedama.simulation.world.Coin.PaymentStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The JSON-RPC server of a {@link RegtestCoin}, with the faults that the simulation injects. Thread-safe. */
public final class Daemon implements AutoCloseable {
    /** Base units per 1,000 virtual bytes. */
    private static final long CONGESTED_FEE_RATE = 400_000;

    /** A block version that the chain rejects. It leaves the value of a job as it is. */
    private static final int OBSOLETE_VERSION = 1;

    /** Enough for a starting pool to ask about its blocks meanwhile. */
    private static final int POLLS_DURING_START = 3;

    private static final String POOL_USER = "pool";
    private static final String FIRST_PASSWORD = "secret";

    static final ObjectMapper JSON = new ObjectMapper();

    private final RegtestChain chain;
    private final Wallets wallets;
    private final HttpServer server;
    private final Queue<HttpServer> servers = new ConcurrentLinkedQueue<>();
    private final Map<String, RegtestBlock> invalidBlocks = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<String> submittedBlocks = new ConcurrentLinkedQueue<>();
    private final Map<PaymentStage, Runnable> paymentActions = new ConcurrentHashMap<>();
    private final Map<String, String> parentsOfCandidates = new ConcurrentHashMap<>();
    private final AtomicLong highestCoinbaseValue = new AtomicLong();
    private final AtomicLong highestFundedFee = new AtomicLong();
    private volatile String poolPassword = FIRST_PASSWORD;
    private volatile boolean isReachable = true;
    private volatile boolean isCongested;
    private volatile boolean areTemplatesInvalid;

    /** What the first node or its wallet has yet to process; null if they are current. */
    private volatile Backlog backlog;

    /** How often the node reports its progress before it has caught up; negative if that takes {@link #catchUp}. */
    private final AtomicInteger pollsLeft = new AtomicInteger();

    /** The tip that each RPC user last got work for. A long poll that begins after the next block returns at once. */
    private final Map<String, Hash256> servedTips = new ConcurrentHashMap<>();

    Daemon(RegtestChain chain) {
        this.chain = chain;
        this.wallets = new Wallets(chain);
        this.server = listen(() -> isReachable);
    }

    private HttpServer listen(BooleanSupplier isUp) {
        try {
            HttpServer opened = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            opened.createContext("/", exchange -> handle(exchange, isUp));
            opened.setExecutor(threads);
            opened.start();
            servers.add(opened);
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Wallets wallets() {
        return wallets;
    }

    /** Rejects the pool's former password from now on. */
    public void setPoolPassword(String password) {
        poolPassword = password;
    }

    private String loginOf(String user) {
        return user + ":" + (user.equals(POOL_USER) ? poolPassword : FIRST_PASSWORD);
    }

    private boolean accepts(String credentials) {
        String login =
                new String(Base64.getDecoder().decode(credentials.replace("Basic ", "")), StandardCharsets.UTF_8);
        return login.equals(loginOf(login.split(":", -1)[0]));
    }

    String url(String user) {
        return url(server, user);
    }

    private String url(HttpServer at, String user) {
        return "http://" + loginOf(user) + "@127.0.0.1:" + at.getAddress().getPort();
    }

    /** Returns the URL of a second node on the same chain. It shares every fault but invalid templates and a backlog. */
    String openStandby() {
        return url(listen(() -> isReachable), "standby");
    }

    /** Returns the URL of a node that can also fail alone. */
    String openOwnNode(String user, BooleanSupplier isUp) {
        return url(listen(() -> isReachable && isUp.getAsBoolean()), user);
    }

    /** Returns the URL of a node with the same chain and wallet, which {@link #setReachable} does not affect. */
    String openSignersNode(BooleanSupplier isUp) {
        return url(listen(isUp), "signer");
    }

    void setTemplatesInvalid(boolean areInvalid) {
        areTemplatesInvalid = areInvalid;
    }

    /** Returns the blocks that were submitted on invalid templates, which the chain does not keep. */
    Map<String, RegtestBlock> invalidBlocks() {
        return invalidBlocks;
    }

    /** Sets the first node or its wallet back by a number of blocks, until {@link #catchUp}. */
    public void fallBehind(Backlog.Kind kind, int blocks) {
        pollsLeft.set(-1);
        backlog = new Backlog(chain, wallets, kind, blocks);
    }

    /** Lets the first node finish a reindex while a starting pool waits for its first template. */
    public void reindexDuringStart(int blocks) {
        fallBehind(Backlog.Kind.REINDEX, blocks);
        pollsLeft.set(POLLS_DURING_START);
    }

    public void catchUp() {
        backlog = null;
    }

    boolean isCatchingUp() {
        return backlog != null;
    }

    void setReachable(boolean reachable) {
        isReachable = reachable;
    }

    void setCongested(boolean congested) {
        isCongested = congested;
    }

    boolean isCongested() {
        return isCongested;
    }

    void onNextPayment(PaymentStage stage, Runnable action) {
        paymentActions.put(stage, action);
    }

    /** Returns the hashes of the merged-mining candidates that would extend the best chain. */
    Set<String> candidatesOnTip() {
        String tip = chain.tip().hash().toString();
        parentsOfCandidates.values().removeIf(parent -> !parent.equals(tip));
        return parentsOfCandidates.keySet();
    }

    /** Returns the highest subsidy and fees of any template that the pool has fetched. */
    long highestCoinbaseValue() {
        return highestCoinbaseValue.get();
    }

    long highestFundedFee() {
        return highestFundedFee.get();
    }

    Optional<String> takeSubmittedBlock() {
        return Optional.ofNullable(submittedBlocks.poll());
    }

    /** Calls a method as somebody other than the pool, and returns its result as text. */
    String call(String method, Object... parameters) {
        return callForJson(method, parameters).asText();
    }

    JsonNode callForJson(String method, Object... parameters) {
        return wallets.ask("", method, parameters);
    }

    /** Closing an exchange without a response breaks its connection. */
    private void handle(HttpExchange exchange, BooleanSupplier isUp) throws IOException {
        try (exchange) {
            JsonNode request = Json.parse(exchange.getRequestBody().readAllBytes());
            String method = request.path("method").asText();
            if (method.equals("sendrawtransaction") && isUp.getAsBoolean()) {
                boolean hadPool = isReachable;
                reach(PaymentStage.BEFORE_BROADCAST);
                if (hadPool && !isReachable) {
                    return; // The pool is killed before its request, so no signer forwards it either.
                }
            }
            if (!isUp.getAsBoolean()) {
                return;
            }
            String credentials = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            if (!accepts(credentials)) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            RpcMethods.Response response = respond(exchange.getRequestURI().getPath(), credentials, method, request);
            observe(method, request);
            if (isUp.getAsBoolean()) {
                boolean isFirstNode = exchange.getLocalAddress().equals(server.getAddress());
                if (isFirstNode) {
                    response = withBacklog(method, request, response);
                }
                boolean isFaulty = areTemplatesInvalid && isFirstNode;
                byte[] body = Json.write(
                        isFaulty && method.equals("getblocktemplate") ? invalidate(response.body()) : response.body());
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private RpcMethods.Response withBacklog(String method, JsonNode request, RpcMethods.Response current)
            throws IOException {
        Backlog behind = backlog;
        if (behind == null) {
            return current;
        }
        if (method.equals("getblockchaininfo") && pollsLeft.decrementAndGet() == 0) {
            catchUp();
            return current;
        }
        return behind.apply(request, current);
    }

    private static JsonNode invalidate(JsonNode response) throws IOException {
        JsonNode copy = Json.parse(Json.write(response));
        if (copy.path("result") instanceof ObjectNode template) {
            template.put("version", OBSOLETE_VERSION);
        }
        return copy;
    }

    private RpcMethods.Response respond(String path, String credentials, String method, JsonNode request)
            throws InterruptedException {
        if (method.equals("getblocktemplate") || method.equals("createauxblock")) {
            servedTips.put(credentials, chain.tip().hash());
        }
        if (method.equals("waitfornewblock")) {
            chain.awaitTipChange(
                    servedTips.getOrDefault(credentials, Hash256.ZERO),
                    Duration.ofMillis(request.at("/params/0").asLong()));
            return RpcMethods.success(
                    request,
                    Json.object().put("hash", chain.tip().hash().toString()).put("height", chain.height()));
        }
        if (method.equals("estimatesmartfee") && isCongested) {
            return RpcMethods.success(
                    request,
                    Json.object().put("feerate", Json.coins(CONGESTED_FEE_RATE)).put("blocks", 2));
        }
        RpcMethods.Response response = wallets.call(path, request);
        if (method.equals("getblocktemplate")) {
            JsonNode template = JSON.valueToTree(response.body()).path("result");
            highestCoinbaseValue.accumulateAndGet(template.path("coinbasevalue").asLong(), Math::max);
        }
        if (method.equals("fundrawtransaction") && !response.body().hasNonNull("error")) {
            highestFundedFee.accumulateAndGet(
                    Json.baseUnits(JSON.valueToTree(response.body()).at("/result/fee")), Math::max);
        }
        if (method.equals("createauxblock")) {
            JsonNode candidate = JSON.valueToTree(response.body()).path("result");
            parentsOfCandidates.put(
                    candidate.path("hash").asText(),
                    candidate.path("previousblockhash").asText());
        }
        return response;
    }

    private void observe(String method, JsonNode request) {
        String argument = request.at("/params/0").asText();
        switch (method) {
            case "submitblock" -> {
                if (!argument.matches("f*")) { // the pool's checks probe the method with nothing, or with filler
                    RegtestBlock block = RegtestBlock.parse(Hex.decode(argument));
                    if (block.header().version() == OBSOLETE_VERSION) {
                        invalidBlocks.put(block.hash().toString(), block);
                    }
                    submittedBlocks.add(block.hash().toString());
                }
            }
            case "submitauxblock" -> {
                if (!argument.isEmpty()) { // without one, the pool only asks whether it may call the method
                    submittedBlocks.add(argument);
                }
            }
            case "signrawtransactionwithwallet" -> reach(PaymentStage.SIGNED);
            case "sendrawtransaction" -> reach(PaymentStage.AFTER_BROADCAST);
            default -> {}
        }
    }

    private void reach(PaymentStage stage) {
        Runnable action = paymentActions.remove(stage);
        if (action != null) {
            action.run();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        servers.forEach(each -> each.stop(0));
    }
}
