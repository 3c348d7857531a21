package io.otedama.stratum.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.PeerGuard;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How far one miner has come, and the work it was sent. Answers every method but {@code mining.submit}, once and at once. Event
 * loop only.
 *
 * <pre>
 *   connected -- configure, subscribe, authorize, in any order --&gt; subscribed and authorized: first job, clean
 *     version mask, difficulty, job; no mask where none was agreed on
 *   silence: version mask or difficulty is repeated, so that nobody takes the pool for dead
 *   a coinbase that is too large for the firmware: the login is refused; later a message, and the connection ends
 * </pre>
 */
final class V1Session {
    private static final String SUGGEST_PREFIX = "mining.suggest_difficulty(";
    private static final HexFormat HEX = HexFormat.of();

    private final V1Loop loop;
    private final V1Outbound out;
    private final AuthorizedWorkers workers;
    private final V1Connection connection;
    private final PortDifficulty port;

    private @Nullable MinerSession session;
    private boolean subscribed;
    private String remark = "";
    private String lastUser = "";
    private boolean started;
    private long lastJob = -1;

    V1Session(V1Loop loop, V1Outbound out, AuthorizedWorkers workers, V1Connection connection, PortDifficulty port) {

        this.loop = loop;
        this.out = out;
        this.workers = workers;
        this.connection = connection;
        this.port = port;
    }

    /** The engine's session, null when none was needed yet. */
    @Nullable
    MinerSession opened() {
        return session;
    }

    /** The engine's session once the miner has subscribed, else null. */
    @Nullable
    MinerSession subscribedSession() {
        return subscribed ? session : null;
    }

    boolean isStarted() {
        return started;
    }

    // ---- methods

    void handle(V1Request request, long token) {
        String method = request.method();
        switch (method) {
            case "mining.configure" -> withSession(token, opened -> configure(opened, request.params(), token));
            case "mining.subscribe" -> withSession(token, opened -> subscribe(opened, request, token));
            case "mining.authorize" -> withSession(token, opened -> authorize(opened, request, token));
            case "mining.suggest_difficulty" ->
                withSession(token, opened -> suggest(opened, request.params().path(0), token));
            case "mining.extranonce.subscribe" -> out.reply(token, V1Replies.TRUE);
            case "mining.get_transactions" ->
                out.reply(token, isBlockEmpty() ? V1Replies.EMPTY_LIST : V1Replies.NOT_LISTED);
            case "mining.ping" -> out.reply(token, V1Replies.PONG);
            default -> {
                if (method.startsWith(SUGGEST_PREFIX) && method.endsWith(")")) {
                    String value = method.substring(SUGGEST_PREFIX.length(), method.length() - 1);
                    withSession(token, opened -> suggest(opened, TextNode.valueOf(value.trim()), token));
                } else {
                    out.reply(token, V1Replies.NO_SUCH_METHOD);
                }
            }
        }
    }

    /** Opens the engine's session when it is first needed; the connection ends when the pool takes no more. */
    private void withSession(long token, Consumer<MinerSession> method) {
        if (session == null) {
            session = loop.lane().connect(connection, port);
        }
        if (session == null) {
            out.reply(token, V1Replies.POOL_FULL);
            loop.terms().metrics().refused.increment();
            connection.drop();
        } else {
            method.accept(session);
        }
    }

    private void configure(MinerSession opened, JsonNode params, long token) {
        if (!params.path(0).isArray()) {
            out.reply(token, V1Replies.error(V1Replies.OTHER, "configure needs a list of extensions"));
            connection.guard().strike();
            return;
        }
        V1Extensions extensions = new V1Extensions(opened);
        out.reply(token, V1Replies.result(extensions.agree(params.path(0), params.path(1))));
        if (extensions.versionMask() != 0) {
            out.line(NotifyEncoder.versionMask(extensions.versionMask()));
        }
    }

    private void subscribe(MinerSession opened, V1Request request, long token) {
        opened.identify(request.text(0));
        int extranonce2Size = opened.firmware().extranonce2Bytes(opened.extranonce2Size());
        String extranonce1 = HEX.toHexDigits(opened.extranonce1(), 2 * opened.extranonce1Size())
                + "00".repeat(opened.extranonce2Size() - extranonce2Size);
        out.reply(
                token,
                V1Replies.result("[[[\"mining.set_difficulty\",\"" + extranonce1 + "\"],[\"mining.notify\",\""
                        + extranonce1 + "\"]],\"" + extranonce1 + "\"," + extranonce2Size + "]"));
        subscribed = true;
        startIfReady();
    }

    private void authorize(MinerSession opened, V1Request request, long token) {
        String refusal = login(opened, request.text(0), request.text(1));
        out.reply(token, refusal == null ? V1Replies.TRUE : V1Replies.workerRefused(refusal));
        if (refusal == null) {
            startIfReady();
        }
    }

    /** Why the worker may not mine here; null when it may. */
    private @Nullable String login(MinerSession opened, String user, String password) {
        PeerGuard guard = connection.guard();
        int maxWorkers = loop.terms().limits().maxWorkers();
        if (workers.count() >= maxWorkers && !workers.knows(user)) {
            return logged(user, "more than " + maxWorkers + " workers on one connection");
        }
        PeerGuard.Login login = guard.login(opened, user, password);
        if (!(login instanceof PeerGuard.Admitted admitted)) {
            return ((PeerGuard.Refused) login).reason();
        }
        EncodedJob job = loop.currentJob();
        String tooLarge = subscribed && job != null ? opened.refusalOf(job.job()) : null;
        if (tooLarge != null || workers.knows(user)) {
            guard.forget(admitted.guarded());
            return tooLarge == null ? null : logged(user, tooLarge);
        }
        workers.add(user, admitted.worker(), admitted.guarded());
        lastUser = user;
        remark = opened.remark();
        return null;
    }

    private String logged(String user, String refusal) {
        connection.guard().logRefusal(user, refusal);
        return refusal;
    }

    private void suggest(MinerSession opened, JsonNode value, long token) {
        Difficulty suggested = difficulty(value);
        if (suggested == null) {
            out.reply(token, V1Replies.error(V1Replies.OTHER, "difficulty must be a number greater than 0"));
            connection.guard().strike();
            return;
        }
        opened.suggestDifficulty(suggested);
        out.reply(token, V1Replies.TRUE);
    }

    /** A difficulty that a client wrote, null when it is none. */
    static @Nullable Difficulty difficulty(JsonNode value) {
        BigDecimal number = V1Request.number(value);
        return number == null || number.signum() <= 0 ? null : Difficulty.of(number);
    }

    /** Nothing but a coinbase is in the newest job, or there is none. */
    private boolean isBlockEmpty() {
        EncodedJob job = loop.currentJob();
        return job == null || job.job().merkleBranch().isEmpty();
    }

    // ---- work

    /** Behind the first job: some firmware takes whatever comes before the answer to {@code mining.subscribe} for that answer. */
    private void sendRemark() {
        if (started && !remark.isEmpty()) {
            out.line(NotifyEncoder.message(remark));
            remark = "";
        }
    }

    /**
     * Repeats what is in force, also while another difficulty waits: late in a long block its job may take half an hour.
     *
     * <p>The version mask where there is one. cgminer keeps a difficulty for the next job, and one that follows for the job after
     * that: it would begin the next job with the old one.
     */
    void breakSilence() {
        MinerSession s = session;
        ShareTarget target = s == null ? null : s.currentTarget();
        if (s != null && target != null) {
            int mask = s.versionMask();
            out.line(mask == 0 ? NotifyEncoder.difficulty(target.difficulty()) : NotifyEncoder.versionMask(mask));
        }
    }

    /** Sends the first job as soon as the miner is subscribed and authorized; called after each step. */
    private void startIfReady() {
        if (!started && subscribed && workers.count() > 0) {
            started = true;
            EncodedJob job = loop.currentJob();
            if (job != null) {
                connection.send(job);
            }
        }
        sendRemark();
    }

    boolean wants(EncodedJob job) {
        MinerSession s = session;
        return started && s != null && job.isWantedBy(s, lastJob);
    }

    void writeJob(EncodedJob encoded, boolean newBlock) {
        MinerSession s = session;
        if (s == null) {
            return;
        }
        MiningJob job = encoded.job();
        String tooLarge = s.refusalOf(job);
        if (tooLarge != null) {
            out.line(NotifyEncoder.message(tooLarge));
            connection.guard().logRefusal(lastUser, tooLarge);
            connection.drop();
            return;
        }
        boolean clean = lastJob < 0 || newBlock;
        if (lastJob < 0 && s.versionMask() != 0) {
            out.line(NotifyEncoder.versionMask(
                    s.versionMask())); // some firmware needs it beside the answer to configure
        }
        boolean changed = s.assign(job);
        ShareTarget target = s.currentTarget();
        if (changed && target != null) {
            out.line(NotifyEncoder.difficulty(target.difficulty()));
        }
        out.shared(encoded.line(job.variant(s.clientClass(), s.owner()), clean));
        lastJob = job.number();
    }

    /** The connection is gone. */
    void close() {
        MinerSession s = session;
        if (s != null) {
            session = null;
            started = false;
            loop.lane().disconnect(s);
        }
    }
}
