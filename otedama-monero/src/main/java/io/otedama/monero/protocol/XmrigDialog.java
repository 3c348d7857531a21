package io.otedama.monero.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hash256;
import io.otedama.internal.Streams;
import io.otedama.monero.node.MoneroPuzzle;
import io.otedama.session.LineDialog;
import io.otedama.session.MinerLink;
import io.otedama.share.ShareVerdict;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One connection that speaks xmrig's JSON protocol. Event loop only.
 *
 * <pre>
 *   login {login, pass, agent, rigid, algo}  -&gt; {id, job, extensions, status}
 *   submit {id, job_id, nonce, result}       -&gt; {status} or an error
 *   getjob                                   -&gt; the current job
 *   keepalived                               -&gt; {status}
 *                                            &lt;- job {blob, job_id, target, algo, height, seed_hash}
 * </pre>
 *
 * <p>The {@code nicehash} extension is not announced, which leaves the nonce's last byte to xmrig-proxy.
 */
public final class XmrigDialog implements LineDialog {
    /** With canonical field names, the factory would keep thousands of the clients' names, each as long as a line. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .build());

    private static final HexFormat HEX = HexFormat.of();
    private static final String ALGORITHM = "rx/0";
    private static final int ERROR_CODE = -1;
    private static final int MAX_ID_CHARS = 64;
    private static final Pattern JOB_ID = Pattern.compile("\\p{XDigit}{1,15}");
    private static final Pattern NONCE = Pattern.compile("\\p{XDigit}{8}");
    private static final Pattern RESULT = Pattern.compile("\\p{XDigit}{64}");

    private final MinerLink link;

    /** The id of a successful login, whose response waits for the first job. */
    private @Nullable JsonNode pendingLogin;

    private @Nullable Assignment current;

    public XmrigDialog(MinerLink link) {
        this.link = link;
    }

    @Override
    public void onLine(String line) {
        JsonNode request;
        try {
            request = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            rejectMalformed(NullNode.getInstance(), "request is not valid JSON");
            return;
        }
        JsonNode id = idOf(request);
        switch (request.path("method").asText()) {
            case "login" -> login(id, request.path("params"));
            case "submit" -> submit(id, request.path("params"));
            case "getjob" -> sendCurrentJob(id);
            case "keepalived" -> respond(id, status("KEEPALIVED"));
            case "mining.subscribe", "mining.configure", "mining.authorize" ->
                rejectLogin(id, "", "this pool mines Monero; use a RandomX miner such as xmrig");
            default -> rejectMalformed(id, "unknown method; supported are login, getjob, submit and keepalived");
        }
    }

    private static JsonNode idOf(JsonNode request) {
        JsonNode id = request.path("id");
        return (id.isIntegralNumber() || id.isTextual()) && id.asText().length() <= MAX_ID_CHARS
                ? id
                : NullNode.getInstance();
    }

    private void login(JsonNode id, JsonNode params) {
        String user = text(params, "login");
        if (!supportsRandomX(params.path("algo"))) {
            rejectLogin(id, user, "this pool mines " + ALGORITHM + ", which the miner does not offer");
            return;
        }
        if (text(params, "mode").equals("self-select")) {
            rejectLogin(id, user, "this pool builds its own block templates; remove the miner's self-select option");
            return;
        }
        XmrigLogin login;
        try {
            login = XmrigLogin.of(user, text(params, "pass"), text(params, "rigid"));
        } catch (IllegalArgumentException unsupported) {
            rejectLogin(id, user, String.valueOf(unsupported.getMessage()));
            return;
        }
        link.login(login.user(), login.password(), text(params, "agent"), rejection -> onLogin(id, rejection));
    }

    private void onLogin(JsonNode id, Optional<String> rejection) {
        if (rejection.isPresent()) {
            reject(id, rejection.get());
        } else {
            pendingLogin = id;
        }
    }

    private static boolean supportsRandomX(JsonNode offered) {
        return !offered.isArray()
                || offered.isEmpty()
                || Streams.of(offered).anyMatch(name -> name.asText().equals(ALGORITHM));
    }

    private static String text(JsonNode params, String field) {
        return params.path(field).asText("");
    }

    private void sendCurrentJob(JsonNode id) {
        Assignment work = current;
        if (work == null && pendingLogin == null) {
            rejectMalformed(id, "log in before getjob");
        } else if (work == null || work.puzzle().isWithdrawn()) {
            reject(id, ShareVerdict.NO_WORK.message());
        } else {
            respond(id, job(work));
        }
    }

    private void submit(JsonNode id, JsonNode params) {
        String nonce = text(params, "nonce");
        String result = text(params, "result");
        if (!NONCE.matcher(nonce).matches() || !RESULT.matcher(result).matches()) {
            rejectMalformed(id, "nonce must be 8 hex digits and result 64");
            return;
        }
        String job = text(params, "job_id");
        long jobNumber = JOB_ID.matcher(job).matches() ? Long.parseLong(job, 16) : -1;
        link.submit(jobNumber, HEX.parseHex(nonce + result), verdict -> onVerdict(id, verdict));
    }

    /**
     * Sends the result of a share. xmrig reconnects on the text "Invalid job id", so no rejection message may use it.
     */
    private void onVerdict(JsonNode id, ShareVerdict verdict) {
        if (verdict.isAccepted()) {
            respond(id, status("OK"));
        } else if (verdict == ShareVerdict.OVERLOADED) {
            // The verifier's queue is full, regardless of this miner's share rate.
            reject(id, "pool is overloaded, share was not verified");
        } else {
            reject(id, verdict.message());
        }
    }

    @Override
    public void onWork(Assignment work) {
        current = work;
        JsonNode login = pendingLogin;
        pendingLogin = null;
        if (login == null) {
            link.send(message().put("method", "job").set("params", job(work)).toString());
            return;
        }
        ObjectNode result = status("OK").put("id", Long.toHexString(work.extranonce()));
        result.set("job", job(work));
        result.putArray("extensions").add("algo").add("keepalive");
        respond(login, result);
    }

    /**
     * Builds a job message. The target is sent as its upper eight bytes, because the four-byte form rounds badly at
     * high difficulties.
     */
    private static ObjectNode job(Assignment work) {
        MoneroPuzzle puzzle = (MoneroPuzzle) work.puzzle();
        byte[] target = new byte[Hash256.BYTES];
        work.target().target().writeLittleEndian(target, 0);
        return JSON.createObjectNode()
                .put("blob", HEX.formatHex(puzzle.hashingBlob(work.extranonce())))
                .put("job_id", work.job().id())
                .put("target", HEX.formatHex(target, Hash256.BYTES - Long.BYTES, Hash256.BYTES))
                .put("algo", ALGORITHM)
                .put("height", work.job().height())
                .put("seed_hash", puzzle.seedHash());
    }

    private static ObjectNode message() {
        return JSON.createObjectNode().put("jsonrpc", "2.0");
    }

    private static ObjectNode status(String status) {
        return JSON.createObjectNode().put("status", status);
    }

    private void respond(JsonNode id, ObjectNode result) {
        ObjectNode response = message().putNull("error");
        response.set("id", id);
        response.set("result", result);
        link.send(response.toString());
    }

    private void reject(JsonNode id, String reason) {
        ObjectNode response = message();
        response.set("id", id);
        response.putObject("error").put("code", ERROR_CODE).put("message", reason);
        link.send(response.toString());
    }

    private void rejectLogin(JsonNode id, String user, String reason) {
        link.reportRejectedLogin(user, reason);
        reject(id, reason);
        link.close();
    }

    private void rejectMalformed(JsonNode id, String reason) {
        reject(id, reason);
        link.reportMalformed();
    }
}
