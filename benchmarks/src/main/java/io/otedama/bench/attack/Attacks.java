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
    private static final long FLASH_MILLIS = 20;

    /** The default line length limit of the pool under attack. */
    private static final int LINE_CAP_BYTES = 16_384;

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
    private static final String QUESTION =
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
     * @param everyMillis the minimum interval between messages
     * @param messages maps a zero-based index to its message; an empty string ends the script
     */
    private static Attacker script(
            AttackWire wire, String greeting, int perTurn, long everyMillis, IntFunction<String> messages) {
        return new Attacker() {
            private int sent;

            @Override
            public void onOpen() {
                if (!greeting.isEmpty()) {
                    wire.send(greeting);
                }
            }

            @Override
            public void onTurn() {
                for (int i = 0; i < perTurn && wire.millis() >= sent * everyMillis; i++) {
                    String next = messages.apply(sent);
                    if (next.isEmpty() || !wire.send(next)) {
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

    static Attacker flash(AttackWire wire) {
        return () -> {
            if (wire.millis() >= FLASH_MILLIS) {
                wire.leave();
            }
        };
    }

    /**
     * Returns an attacker that logs in as its own worker, and submits as fast as the budget allows once it has a job.
     */
    static Attacker flood(AttackWire wire, ShareKind kind) {
        Miner miner = wire.mine();
        return () -> {
            for (int i = 0; i < SUBMITS_PER_TURN && miner.hasRoom() && wire.maySend(SUBMIT_BYTES); i++) {
                miner.submit(kind);
            }
            miner.flush();
        };
    }

    static Attacker trickle(AttackWire wire) {
        String text = switch (wire.number % 3) {
            case 0 -> SUBSCRIBE;
            case 1 ->
                new String(NoiseAttacker.key(wire.random()), StandardCharsets.ISO_8859_1)
                        .substring(1); // One byte short, so the key is never complete.
            default -> new String(TLS_HELLO, StandardCharsets.ISO_8859_1);
        };
        return script(wire, "", 1, SECOND_MILLIS, i -> i < text.length() ? text.substring(i, i + 1) : "");
    }

    static Attacker giantLines(AttackWire wire) {
        String start = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"";
        String piece = start + "a".repeat(PIECE_BYTES - start.length());
        String end = "\"]}\n";
        String last = "a".repeat(LINE_CAP_BYTES - PIECE_BYTES + 1 - end.length()) + end;
        boolean ends = wire.number % 2 == 1;
        return script(wire, "", 1, 0, i -> ends && i % 2 == 1 ? last : piece);
    }

    static Attacker deaf(AttackWire wire) {
        wire.stopReading(SMALL_BUFFER_BYTES);
        return script(wire, SUBSCRIBE + authorize(2, "deaf." + wire.number), 16, 0, i -> QUESTION);
    }

    static Attacker malformed(AttackWire wire) {
        String greeting = wire.number % 2 == 0 ? SUBSCRIBE : "";
        return script(wire, greeting, 1, 0, i -> oneOf(MALFORMED, wire.random()));
    }

    static Attacker probe(AttackWire wire) {
        String user = "prober." + wire.number;
        return script(wire, SUBSCRIBE + authorize(2, user), 16, 0, i -> probe(wire.random(), 11 + i, user));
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

    static Attacker logIn(AttackWire wire) {
        return script(wire, SUBSCRIBE, 8, 0, i -> {
            if (i == NAMES_PER_CONNECTION) {
                wire.leave();
                return "";
            }
            String name = Long.toString(wire.random().nextLong(1L << 40), Character.MAX_RADIX);
            return authorize(2 + i, "user" + name + "." + i);
        });
    }

    // ---- HTTP

    /**
     * Returns an attacker that sends one header line per second. Every second connection instead sends a body that
     * never completes.
     */
    static Attacker slowRequest(AttackWire wire) {
        boolean hasBody = wire.number % 2 == 1;
        String head = hasBody
                ? "POST /api/v1/admin/keys HTTP/1.1\r\nHost: pool\r\nContent-Length: 100000\r\n\r\n"
                : "GET /api/v1/pool HTTP/1.1\r\nHost: pool\r\n";
        return script(wire, "", 1, SECOND_MILLIS, i -> i == 0 ? head : hasBody ? "a" : "X-" + i + ": a\r\n");
    }

    static Attacker headers(AttackWire wire) {
        int kind = wire.number % 3;
        String head = kind == 0 ? "GET /" : "GET / HTTP/1.1\r\nHost: pool\r\n";
        return script(
                wire,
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

    static Attacker requests(AttackWire wire) {
        return script(
                wire,
                "",
                4,
                0,
                i -> "GET " + oneOf(PATHS, wire.random()) + " HTTP/1.1\r\nHost: pool\r\nAuthorization: Bearer otk_"
                        + Long.toHexString(wire.random().nextLong()) + "\r\n\r\n");
    }

    private static String oneOf(List<String> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    /**
     * Sends 64 random bytes, which a server must treat as a Noise key and spend elliptic-curve operations on, followed
     * by garbage. Confined to the event loop.
     */
    static final class NoiseAttacker implements Attacker {
        private static final int KEY_BYTES = 64;
        private static final int GARBAGE_BYTES = 512;

        private final AttackWire wire;
        private boolean greeted;

        NoiseAttacker(AttackWire wire) {
            this.wire = wire;
        }

        /** Returns a random key that cannot be mistaken for the start of another protocol. */
        static byte[] key(SplittableRandom random) {
            byte[] key = ByteArrays.random(random, KEY_BYTES);
            key[0] |= (byte) 0x80;
            return key;
        }

        @Override
        public void onTurn() {
            if (!greeted && wire.send(key(wire.random()))) {
                greeted = true;
                if (wire.number % 4 == 0) {
                    garbage(); // Sent before the server has responded.
                }
            }
        }

        @Override
        public void onBytes(ByteBuf bytes) {
            garbage();
        }

        private void garbage() {
            byte[] frame = ByteArrays.random(wire.random(), GARBAGE_BYTES);
            wire.send(frame);
        }
    }
}
