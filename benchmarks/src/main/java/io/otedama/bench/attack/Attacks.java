package io.otedama.bench.attack;

import io.netty.buffer.ByteBuf;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.ShareKind;
import io.otedama.internal.ByteArrays;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/** Creates the {@link Attacker} that drives one connection of each {@link Attack}. */
final class Attacks {
    private static final long SECOND_MILLIS = 1_000;

    /** How long a connection of the connect flood stays open. */
    private static final long FLOOD_CONNECTION_MILLIS = 20;

    /** The default line length limit of the pool under attack. */
    private static final int MAX_LINE_BYTES = 16_384;

    /** The approximate size of a submit, which is charged to the budget for each one. */
    private static final int SUBMIT_BYTES = 128;

    private static final int SUBMITS_PER_TURN = 64;
    private static final int PIECE_BYTES = 8_192;
    private static final int SMALL_BUFFER_BYTES = 2_048;
    private static final int NAMES_PER_CONNECTION = 200;
    private static final String LONG_HEADER = "a".repeat(12_000);
    private static final HexFormat HEX = HexFormat.of();

    /** The beginning of a TLS record with a 512-byte ClientHello. */
    private static final byte[] TLS_HELLO = HEX.parseHex("16030102000100" + "01fc0303");

    private static final String SUBSCRIBE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"attacker/1\"]}\n";

    /** A small request with a long response, because the ID is echoed. */
    private static final String AMPLIFYING_REQUEST =
            "{\"id\":\"" + "i".repeat(60) + "\",\"method\":\"mining.subscribe\",\"params\":[]}\n";

    /** Lines that are not JSON, not an object, not a request, or a nonsensical request. */
    private static final List<String> MALFORMED = List.of(
            "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[}\n",
            "{\"id\":{},\"method\":7,\"params\":\"x\"}\n",
            "{\"id\":1,\"method\":\"mining.submit\",\"params\":[\"a\",\"b\"]}\n",
            "{\"id\":1e999,\"method\":\"mining.authorize\",\"params\":[null,{}]}\n",
            "{\"id\":1,\"method\":\"mining.configure\",\"params\":7}\n",
            "{\"id\":1,\"method\":\"\\ud800\",\"params\":[]}\n",
            "{\"id\":1,\"method\":\"mining.submit\",\"params\":" + "[".repeat(2_000) + "]".repeat(2_000) + "}\n",
            "{\"a\":".repeat(1_500) + "\n",
            "{\"\u00ff\u00fe\u00c0\u0080\":\u0001}\n",
            "{\"id\":1,\"method\":\"mining.suggest_difficulty\",\"params\":[\"-1e400\"]}\n",
            "{\"id\":1,\"id\":2,\"method\":\"mining.submit\",\"method\":\"x\"\n",
            "{}\n");

    private static final List<String> PATHS = List.of(
            "/",
            "/api/v1/pool",
            "/api/v1/workers?limit=500",
            "/metrics",
            "/health/ready",
            "/api/v1/admin/keys",
            "/../../etc/passwd",
            "/api/v1/hashrate");

    private Attacks() {}

    /**
     * Returns an attacker that sends a sequence of messages and ignores the responses.
     *
     * @param greeting sent once when the connection opens; may be empty
     * @param perTurn the number of messages per turn, budget permitting
     * @param intervalMillis the minimum interval between messages
     * @param messages maps a zero-based index to its message; an empty string ends the script
     */
    private static Attacker script(
            AttackConnection connection,
            String greeting,
            int perTurn,
            long intervalMillis,
            IntFunction<String> messages) {
        return new Attacker() {
            private int sent;

            @Override
            public void onOpen() {
                if (!greeting.isEmpty()) {
                    connection.send(greeting);
                }
            }

            @Override
            public void onTurn() {
                for (int i = 0; i < perTurn && connection.ageMillis() >= sent * intervalMillis; i++) {
                    String next = messages.apply(sent);
                    if (next.isEmpty() || !connection.send(next)) {
                        return;
                    }
                    sent++;
                }
            }
        };
    }

    // ---- Stratum

    private static String authorize(int id, String user) {
        return "{\"id\":" + id + ",\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}\n";
    }

    private static String submit(int id, String user, String job, String extranonce2, String time, String nonce) {
        return "{\"id\":" + id + ",\"method\":\"mining.submit\",\"params\":[\"" + user + "\",\"" + job + "\",\""
                + extranonce2 + "\",\"" + time + "\",\"" + nonce + "\"]}\n";
    }

    static Attacker connectAndClose(AttackConnection connection) {
        return () -> {
            if (connection.ageMillis() >= FLOOD_CONNECTION_MILLIS) {
                connection.disconnect();
            }
        };
    }

    /**
     * Returns an attacker that logs in as its own worker, and submits as fast as the budget allows once it has a job.
     */
    static Attacker flood(AttackConnection connection, ShareKind kind) {
        Miner miner = connection.attachMiner();
        return () -> {
            for (int i = 0; i < SUBMITS_PER_TURN && miner.hasRoom() && connection.tryAcquire(SUBMIT_BYTES); i++) {
                miner.submit(kind);
            }
            miner.flush();
        };
    }

    static Attacker trickle(AttackConnection connection) {
        String text = switch (connection.number % 3) {
            case 0 -> SUBSCRIBE;
            // One byte short, so the key is never complete.
            case 1 -> new String(NoiseAttacker.key(connection.random()), StandardCharsets.ISO_8859_1).substring(1);
            default -> new String(TLS_HELLO, StandardCharsets.ISO_8859_1);
        };
        return script(connection, "", 1, SECOND_MILLIS, i -> i < text.length() ? text.substring(i, i + 1) : "");
    }

    static Attacker giantLines(AttackConnection connection) {
        String start = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"";
        String piece = start + "a".repeat(PIECE_BYTES - start.length());
        String end = "\"]}\n";
        String last = "a".repeat(MAX_LINE_BYTES - PIECE_BYTES + 1 - end.length()) + end;
        boolean terminatesLines = connection.number % 2 == 1;
        return script(connection, "", 1, 0, i -> terminatesLines && i % 2 == 1 ? last : piece);
    }

    static Attacker slowReader(AttackConnection connection) {
        connection.stopReading(SMALL_BUFFER_BYTES);
        return script(
                connection, SUBSCRIBE + authorize(2, "deaf." + connection.number), 16, 0, i -> AMPLIFYING_REQUEST);
    }

    static Attacker malformed(AttackConnection connection) {
        String greeting = connection.number % 2 == 0 ? SUBSCRIBE : "";
        return script(connection, greeting, 1, 0, i -> oneOf(MALFORMED, connection.random()));
    }

    static Attacker probe(AttackConnection connection) {
        String user = "prober." + connection.number;
        return script(connection, SUBSCRIBE + authorize(2, user), 16, 0, i -> probe(connection.random(), 11 + i, user));
    }

    private static String probe(SplittableRandom random, int id, String user) {
        String job = Integer.toHexString(random.nextInt(1 << (1 + random.nextInt(30))));
        return switch (random.nextInt(4)) {
            case 0 -> submit(id, user, job, "00".repeat(random.nextInt(16)), "00000000", "00000000");
            case 1 -> submit(id, user, job, "0000000000000000", HEX.toHexDigits(random.nextInt()), "zzzzzzzz");
            case 2 ->
                "{\"id\":" + id + ",\"method\":\"mining.subscribe\",\"params\":[\"x\",\""
                        + HEX.toHexDigits(random.nextInt()) + "\"]}\n";
            default -> {
                String honest = "honest." + random.nextInt(100);
                String nonce = HEX.toHexDigits(random.nextInt());
                yield submit(id, honest, "1", HEX.toHexDigits(random.nextLong()), "ffffffff", nonce);
            }
        };
    }

    static Attacker enumerateLogins(AttackConnection connection) {
        return script(connection, SUBSCRIBE, 8, 0, i -> {
            if (i == NAMES_PER_CONNECTION) {
                connection.disconnect();
                return "";
            }
            String name = Long.toString(connection.random().nextLong(1L << 40), Character.MAX_RADIX);
            return authorize(2 + i, "user" + name + "." + i);
        });
    }

    // ---- HTTP

    /**
     * Returns an attacker that sends one header line per second. Every second connection instead sends a body that
     * never completes.
     */
    static Attacker slowRequest(AttackConnection connection) {
        boolean hasBody = connection.number % 2 == 1;
        String head = hasBody
                ? "POST /api/v1/admin/keys HTTP/1.1\r\nHost: pool\r\nContent-Length: 100000\r\n\r\n"
                : "GET /api/v1/pool HTTP/1.1\r\nHost: pool\r\n";
        return script(connection, "", 1, SECOND_MILLIS, i -> i == 0 ? head : hasBody ? "a" : "X-" + i + ": a\r\n");
    }

    static Attacker headers(AttackConnection connection) {
        int kind = connection.number % 3;
        String head = kind == 0 ? "GET /" : "GET / HTTP/1.1\r\nHost: pool\r\n";
        return script(
                connection,
                "",
                1,
                0,
                i -> i == 0
                        ? head
                        : switch (kind) {
                            case 0 -> LONG_HEADER;
                            case 1 -> "X-" + i + ": " + LONG_HEADER + "\r\n";
                            default -> "X: a\r\n".repeat(1_000);
                        });
    }

    static Attacker requests(AttackConnection connection) {
        return script(
                connection,
                "",
                4,
                0,
                i -> "GET " + oneOf(PATHS, connection.random())
                        + " HTTP/1.1\r\nHost: pool\r\nAuthorization: Bearer otk_"
                        + Long.toHexString(connection.random().nextLong()) + "\r\n\r\n");
    }

    private static String oneOf(List<String> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /**
     * Sends 64 random bytes, which a server must treat as a Noise key and spend elliptic-curve operations on, followed
     * by garbage. Confined to the event loop.
     */
    static final class NoiseAttacker implements Attacker {
        private static final int KEY_BYTES = 64;
        private static final int GARBAGE_BYTES = 512;

        private final AttackConnection connection;
        private boolean keySent;

        NoiseAttacker(AttackConnection connection) {
            this.connection = connection;
        }

        /** Returns a random key that cannot be mistaken for the start of another protocol. */
        static byte[] key(SplittableRandom random) {
            byte[] key = ByteArrays.random(random, KEY_BYTES);
            key[0] |= (byte) 0x80;
            return key;
        }

        @Override
        public void onTurn() {
            if (!keySent && connection.send(key(connection.random()))) {
                keySent = true;
                if (connection.number % 4 == 0) {
                    sendGarbage(); // Sent before the server has responded.
                }
            }
        }

        @Override
        public void onBytes(ByteBuf bytes) {
            sendGarbage();
        }

        private void sendGarbage() {
            byte[] frame = ByteArrays.random(connection.random(), GARBAGE_BYTES);
            connection.send(frame);
        }
    }
}
