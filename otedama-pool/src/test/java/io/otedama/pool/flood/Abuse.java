package io.otedama.pool.flood;

import static io.otedama.pool.flood.Stranger.V1Peer.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.flood.Stranger.V1Peer;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The ways in which a client can make a pool hold memory without breaking a limit. Each ends early if the pool closes or rejects it. */
@SuppressWarnings("ImmutableEnumChecker") // The actions are static methods.
enum Abuse {
    SILENT_CONNECTION(3, Stranger::stratum),
    UNFINISHED_LINE(16, stranger -> stranger.v1(true).send("{\"method\":\"" + "x".repeat(16_000))),
    UNFINISHED_FRAME(65, Abuse::unfinishedFrame),
    UNFINISHED_TLS_HANDSHAKE(50, Abuse::unfinishedTlsHandshake),
    UNREAD_RESPONSES(256, Abuse::unreadResponses),
    REQUESTS_BEHIND_LOGIN(64, Abuse::requestsBehindLogin),
    LONG_PASSWORD(32, Abuse::longPassword),
    LOGINS_WITHOUT_SHARES(64 * 2, stranger -> logIn(stranger, newUsers(stranger, 64))),
    ACCOUNTS_WITH_ONE_SHARE(64 * 4, stranger -> mine(stranger, newUsers(stranger, 64), 1)),
    MANY_SHARES(128, stranger -> mine(stranger, newUsers(stranger, 1), 1_000)),
    CHANNELS(64 * 5, Abuse::channels),
    CUSTOM_JOBS(16 * 65, Abuse::customJobs),
    DECLARATION(1_333, Abuse::declaration),
    UNREAD_HTTP_RESPONSES(2 * 277, stranger -> stranger.http((get("/api/v1/openapi.json") + "\r\n").repeat(2))),
    UNFINISHED_HTTP_HEADERS(48, stranger -> stranger.http(get("/api/v1/pool") + "X-Padding: " + "x".repeat(15_000))),
    UNFINISHED_HTTP_BODY(64, Abuse::unfinishedBody),
    UNREAD_WEB_SOCKET(170, Abuse::unreadWebSocket);

    /** What it would make an unprotected pool hold. */
    final long bytes;

    final Action action;

    interface Action {
        void run(Stranger stranger) throws IOException;
    }

    Abuse(int kilobytes, Action action) {
        this.bytes = 1_000L * kilobytes;
        this.action = action;
    }

    private static void unfinishedFrame(Stranger stranger) throws IOException {
        stranger.v2(Protocol.MINING, 0)
                .sendAllButLastByte(customJob(stranger.template(), 3, new byte[32], new byte[0]));
    }

    private static void unfinishedTlsHandshake(Stranger stranger) throws IOException {
        stranger.stratum()
                .getOutputStream()
                .write(ByteArrays.concat(Hex.decode("160303400001003ffc0303"), new byte[16_000]));
    }

    private static void unreadResponses(Stranger stranger) throws IOException {
        String extensions =
                IntStream.range(0, 16).mapToObj("\"%064d\""::formatted).collect(Collectors.joining(","));
        stranger.v1(false)
                .send(("{\"id\":1,\"method\":\"mining.configure\",\"params\":[[" + extensions + "],{}]}\n")
                        .repeat(150));
    }

    private static void requestsBehindLogin(Stranger stranger) throws IOException {
        stranger.v1(true)
                .send(request(1, "authorize", stranger.newPayoutAddress(), SlowLogins.SLOW_PASSWORD)
                        + request(2, "ping", "x".repeat(15_000)).repeat(4));
    }

    private static void longPassword(Stranger stranger) throws IOException {
        stranger.v1(true)
                .send(request(1, "subscribe", "x".repeat(16_000))
                        + request(
                                2, "authorize", stranger.newPayoutAddress(), "abcdefghijkmnopqrstuvwxyz,".repeat(620)))
                .await("\"id\":2");
    }

    private static List<String> newUsers(Stranger stranger, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> stranger.newPayoutAddress() + ".rig")
                .toList();
    }

    private static V1Peer logIn(Stranger stranger, List<String> users) throws IOException {
        return stranger.v1(true)
                .send(users.stream()
                        .map(user -> request(1, "authorize", user, "x"))
                        .collect(Collectors.joining()));
    }

    private static void mine(Stranger stranger, List<String> users, int sharesEach) throws IOException {
        V1Peer peer = logIn(stranger, users);
        if (!peer.await("\"id\":1").path("result").asBoolean()) {
            return;
        }
        JsonNode subscription =
                peer.send(request(2, "subscribe", "stranger")).await("\"id\":2").path("result");
        String extranonce2 = "00".repeat(subscription.path(2).asInt());
        if (extranonce2.isEmpty()) {
            return;
        }
        JsonNode job = peer.await("mining.notify").path("params");
        PrimitiveIterator.OfInt nonces =
                noncesOfNoBlock(job, subscription.path(1).asText() + extranonce2);
        StringBuilder shares = new StringBuilder();
        int count = users.size() * sharesEach;
        for (int i = 0; i < count; i++) {
            shares.append(request(
                    i == count - 1 ? 4 : 3,
                    "submit",
                    users.get(i % users.size()),
                    job.path(0).asText(),
                    extranonce2,
                    job.path(7).asText(),
                    Hex.encode8(nonces.nextInt())));
        }
        peer.send(shares.toString()).await("\"id\":4");
    }

    /** The pool submits no rival to its own block, so a stranger's block would excuse the loss of an honest miner's. */
    private static PrimitiveIterator.OfInt noncesOfNoBlock(JsonNode job, String extranonce) {
        Hash256 coinbase = Sha256d.of(
                Hex.decode(job.path(2).asText() + extranonce + job.path(3).asText()));
        List<Hash256> branch = new ArrayList<>();
        job.path(4).forEach(hash -> branch.add(Hash256.ofInternal(Hex.decode(hash.asText()))));
        String previous = job.path(1).asText();
        int bits = Integer.parseUnsignedInt(job.path(6).asText(), 16);

        ByteBuffer header = LittleEndian.bytes(80)
                .putInt(Integer.parseUnsignedInt(job.path(5).asText(), 16));
        for (int at = 0; at < previous.length(); at += 8) {
            header.putInt(Integer.parseUnsignedInt(previous, at, at + 8, 16));
        }
        header.put(Hex.reversed(Hex.decode(MerkleTree.fold(coinbase, branch).toString())))
                .putInt(Integer.parseUnsignedInt(job.path(7).asText(), 16))
                .putInt(bits);
        Target network = Target.ofCompact(bits);
        return IntStream.iterate(0, nonce -> nonce + 1)
                .filter(nonce ->
                        !network.isMetBy(Sha256d.of(header.putInt(76, nonce).array())))
                .iterator();
    }

    private static void channels(Stranger stranger) throws IOException {
        V2Peer peer = stranger.v2(Protocol.MINING, 0);
        for (String user : newUsers(stranger, 64)) {
            peer.send(new OpenStandardMiningChannel(1, user, 1e6f, Target.MAX));
        }
    }

    private static AllocateMiningJobTokenSuccess allocateToken(V2Peer peer) throws IOException {
        return peer.send(new AllocateMiningJobToken("stranger", 1)).expect(AllocateMiningJobTokenSuccess.class);
    }

    private static void customJobs(Stranger stranger) throws IOException {
        AllocateMiningJobTokenSuccess token = allocateToken(stranger.v2(Protocol.JOB_DECLARATION, 0));
        V2Peer peer = stranger.v2(Protocol.MINING, SetupFlags.REQUIRES_WORK_SELECTION);
        V2Peer.Frame opened = peer.send(
                        new OpenExtendedMiningChannel(1, stranger.newPayoutAddress(), 1e6f, Target.MAX, 4))
                .read();
        if (opened != null && opened.type() == MessageType.OPEN_EXTENDED_MINING_CHANNEL_SUCCESS) {
            byte[] outputs = token.coinbaseTxOutputs();
            SetCustomMiningJob job = customJob(
                    stranger.template(),
                    opened.as(OpenExtendedMiningChannelSuccess.class).channelId(),
                    token.miningJobToken(),
                    Arrays.copyOfRange(outputs, 1 + Long.BYTES, outputs.length));
            for (int i = 0; i < 16; i++) {
                peer.send(job);
            }
        }
    }

    /** Returns a job that pays the pool, and has a second output of 65,000 bytes. */
    private static SetCustomMiningJob customJob(BlockTemplate template, long channel, byte[] token, byte[] poolScript) {
        byte[] outputs = ByteArrays.concat(
                new byte[] {2},
                LittleEndian.bytes(Long.BYTES).putLong(template.coinbaseValue()).array(),
                poolScript,
                Hex.decode("00".repeat(Long.BYTES) + "fde8fd"),
                new byte[65_000]);
        return new SetCustomMiningJob(
                channel,
                1,
                token,
                0x20000000,
                template.previousBlock(),
                template.curTime(),
                template.bits(),
                2,
                CoinbaseHeight.write(template.height()),
                0xffffffffL,
                outputs,
                0,
                List.of());
    }

    private static void declaration(Stranger stranger) throws IOException {
        V2Peer peer = stranger.v2(Protocol.JOB_DECLARATION, SetupFlags.DECLARE_TX_DATA);
        peer.send(new DeclareMiningJob(
                1,
                allocateToken(peer).miningJobToken(),
                0x20000000,
                Hex.decode("0200000001" + "00".repeat(32) + "ffffffff1551"),
                Hex.decode("ffffffff010100000000000000015100000000"),
                Collections.nCopies(16_666, Hash256.ZERO),
                new byte[0]));
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n";
    }

    private static void unfinishedBody(Stranger stranger) throws IOException {
        stranger.http("POST /api/v1/admin/keys HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 65536\r\n\r\n"
                + " ".repeat(65_535));
    }

    private static void unreadWebSocket(Stranger stranger) throws IOException {
        Socket socket = stranger.http(get("/api/v1/live") + "Upgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n");
        if (socket.getInputStream().read() >= 0) {
            byte[] text = "{\"subscribe\":[\"pool\",\"blocks\"]}".getBytes(StandardCharsets.US_ASCII);
            byte[] headerWithZeroMask = {(byte) 0x81, (byte) (0x80 | text.length), 0, 0, 0, 0};
            socket.getOutputStream().write(ByteArrays.concat(headerWithZeroMask, text));
        }
    }
}
