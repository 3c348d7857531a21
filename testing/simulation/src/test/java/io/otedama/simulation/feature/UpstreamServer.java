package io.otedama.simulation.feature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.BlockTemplate;
import io.otedama.node.regtest.RegtestInternals;
import io.otedama.simulation.world.Headers;
import io.otedama.simulation.world.Scale;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Stratum V1 server of a simulated upstream pool. It verifies every share. Thread-safe. */
final class UpstreamServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();
    private static final int EXTRANONCE1_BYTES = 4;
    private static final int EXTRANONCE2_BYTES = 8;
    private static final int VERSION = 0x20000000;

    private final String name;
    private final Pattern mark;
    private final Supplier<BlockTemplate> templates;
    private final Scale scale;
    private final ServerSocket server;
    private final List<Job> jobs = new ArrayList<>();
    private final Map<Socket, String> extranonces = new HashMap<>();
    private final List<Socket> loggedIn = new ArrayList<>();
    private final List<IgnoredShare> ignoredShares = new ArrayList<>();
    private final Set<Socket> pinged = new HashSet<>();
    private final boolean followsSuggestions;
    private Behaviour behaviour = Behaviour.HONEST;
    private long shareWork;
    private long acceptedWork;
    private long submissions;
    private int connections;

    enum Behaviour {
        HONEST,
        /** Accepts no connection. */
        DOWN,
        /** Keeps mining on an old block, so that its shares are worthless. */
        STUCK,
        REJECTS_SHARES,
        IGNORES_SHARES
    }

    /** A job, whose coinbase names the upstream and the job's number. */
    record Job(int number, BlockTemplate template, long shareWork, String coinbase1, String coinbase2) {}

    private record IgnoredShare(Socket client, JsonNode request) {}

    UpstreamServer(
            String name, Supplier<BlockTemplate> templates, Scale scale, long shareWork, boolean followsSuggestions) {
        this.name = name;
        this.mark = Pattern.compile("/" + name + ":(\\d+)/");
        this.templates = templates;
        this.scale = scale;
        this.shareWork = shareWork;
        this.followsSuggestions = followsSuggestions;
        try {
            this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        startThread(this::accept);
    }

    String url() {
        return "stratum+tcp://127.0.0.1:" + server.getLocalPort();
    }

    synchronized Behaviour behaviour() {
        return behaviour;
    }

    synchronized void behave(Behaviour next) {
        behaviour = next;
        rejectIgnoredShares();
        if (next == Behaviour.DOWN) {
            List.copyOf(extranonces.keySet()).forEach(this::drop);
        }
        issueJob();
    }

    /**
     * The pool's Stratum client measures its timeouts in real time. A share that stayed unanswered would therefore time
     * out simulated days after the fault has ended, and make the pool fail over from an upstream that works.
     */
    private void rejectIgnoredShares() {
        ignoredShares.forEach(share -> respond(share.client, share.request, false));
        ignoredShares.clear();
    }

    synchronized void setShareWork(long work) {
        if (work != shareWork) {
            shareWork = work;
            issueJob();
        }
    }

    /** Returns the job that a miner's coinbase belongs to, if it is one of this upstream's. */
    synchronized Optional<Job> jobOf(String coinbase) {
        Matcher matcher = mark.matcher(coinbase);
        return matcher.find() ? Optional.of(jobs.get(Integer.parseInt(matcher.group(1)))) : Optional.empty();
    }

    synchronized long submissions() {
        return submissions;
    }

    /** Returns the work that the upstream owes for, and starts counting afresh. */
    synchronized long takeAcceptedWork() {
        long work = acceptedWork;
        acceptedWork = 0;
        return work;
    }

    synchronized void issueJob() {
        BlockTemplate template = behaviour == Behaviour.STUCK ? newest().template : templates.get();
        boolean isClean = jobs.isEmpty() || !newest().template.previousBlock().equals(template.previousBlock());
        String script = HEX.formatHex(RegtestInternals.heightPush(template.height()))
                + HEX.formatHex(("/" + name + ":" + jobs.size() + "/").getBytes(StandardCharsets.US_ASCII));
        byte scriptBytes = (byte) (script.length() / 2 + EXTRANONCE1_BYTES + EXTRANONCE2_BYTES);
        String coinbase1 = "0200000001" + "00".repeat(32) + "ffffffff" + HEX.toHexDigits(scriptBytes) + script;
        String output = HEX.toHexDigits(Long.reverseBytes(template.coinbaseValue())) + "160014" + "77".repeat(20);
        jobs.add(new Job(jobs.size(), template, shareWork, coinbase1, "ffffffff01" + output + "00000000"));
        List.copyOf(loggedIn).forEach(client -> sendJob(client, isClean));
    }

    /** Asks each client for a response, which shows that it has read everything that was sent before. */
    synchronized void ping() {
        for (Socket client : List.copyOf(loggedIn)) {
            pinged.add(client);
            send(client, JSON.valueToTree(Map.of("id", 0, "method", "mining.ping", "params", List.of())));
        }
    }

    synchronized boolean isPingAnswered() {
        return pinged.isEmpty();
    }

    private Job newest() {
        return jobs.get(jobs.size() - 1);
    }

    private void sendJob(Socket client, boolean isClean) {
        Job job = newest();
        BlockTemplate template = job.template;
        notify(client, "mining.set_difficulty", List.of(Double.valueOf(scale.difficultyOf(job.shareWork))));
        notify(
                client,
                "mining.notify",
                List.of(
                        String.valueOf(job.number),
                        HEX.formatHex(Headers.swapWords(template.previousBlock().toBytes())),
                        job.coinbase1,
                        job.coinbase2,
                        List.of(),
                        HEX.toHexDigits(VERSION),
                        HEX.toHexDigits(template.bits()),
                        HEX.toHexDigits((int) template.curTime()),
                        isClean));
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                startThread(() -> serve(client));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                handle(client, JSON.readTree(line));
            }
        } catch (IOException e) {
            // the pool has disconnected, or was dropped
        } finally {
            drop(client);
        }
    }

    private synchronized void handle(Socket client, JsonNode request) {
        if (behaviour == Behaviour.DOWN) {
            drop(client);
            return;
        }
        if (request.has("result")) {
            pinged.remove(client);
            return;
        }
        String extranonce1 = extranonces.computeIfAbsent(client, absent -> HEX.toHexDigits(++connections));
        JsonNode parameters = request.path("params");
        switch (request.path("method").asText()) {
            case "mining.configure" ->
                respond(client, request, Map.of("version-rolling", true, "version-rolling.mask", "1fffe000"));
            case "mining.subscribe" -> respond(client, request, List.of(List.of(), extranonce1, EXTRANONCE2_BYTES));
            case "mining.authorize" -> {
                respond(client, request, true);
                loggedIn.add(client);
                sendJob(client, true);
            }
            case "mining.suggest_difficulty" -> {
                respond(client, request, true);
                if (followsSuggestions) {
                    setShareWork(
                            Long.highestOneBit(scale.workOf(parameters.get(0).asDouble())));
                }
            }
            case "mining.submit" -> {
                if (behaviour == Behaviour.IGNORES_SHARES) {
                    ignoredShares.add(new IgnoredShare(client, request));
                } else {
                    respond(client, request, behaviour != Behaviour.REJECTS_SHARES && credit(extranonce1, parameters));
                }
                submissions++;
            }
            default -> respond(client, request, true);
        }
    }

    private boolean credit(String extranonce1, JsonNode share) {
        Job job = jobs.get(share.get(1).asInt());
        byte[] coinbase =
                HEX.parseHex(job.coinbase1 + extranonce1 + share.get(2).asText() + job.coinbase2);
        double luck = scale.luck(Headers.header(
                VERSION,
                job.template.previousBlock().toBytes(),
                Headers.sha256d(coinbase),
                Integer.parseUnsignedInt(share.get(3).asText(), 16),
                job.template.bits(),
                Integer.parseUnsignedInt(share.get(4).asText(), 16)));
        boolean isValid = luck >= job.shareWork
                && job.template.previousBlock().equals(newest().template.previousBlock());
        if (isValid && behaviour == Behaviour.HONEST) {
            acceptedWork += job.shareWork;
        }
        return isValid;
    }

    private void respond(Socket client, JsonNode request, Object result) {
        send(
                client,
                JSON.createObjectNode()
                        .putPOJO("id", request.get("id"))
                        .putPOJO("result", result)
                        .putNull("error"));
    }

    private void notify(Socket client, String method, List<?> parameters) {
        send(client, JSON.createObjectNode().putNull("id").put("method", method).putPOJO("params", parameters));
    }

    private void send(Socket client, JsonNode message) {
        try {
            client.getOutputStream().write((JSON.writeValueAsString(message) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            drop(client);
        }
    }

    private synchronized void drop(Socket client) {
        extranonces.remove(client);
        loggedIn.remove(client);
        pinged.remove(client);
        try {
            client.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void startThread(Runnable task) {
        Thread thread = new Thread(task, "upstream-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public synchronized void close() {
        List.copyOf(extranonces.keySet()).forEach(this::drop);
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
