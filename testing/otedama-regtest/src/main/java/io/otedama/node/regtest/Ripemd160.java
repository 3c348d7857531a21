package io.otedama.node.regtest;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;

/**
 * The RIPEMD-160 hash, which script-hash addresses need and the JDK does not provide. It runs two parallel lines of 80
 * steps over each 64-byte block.
 *
 * <p>Bouncy Castle has this hash, but {@code otedama-node} depends on this module, so every embedded pool would get its
 * 7 MB jar for the sake of a simulated chain.
 */
final class Ripemd160 {
    private static final int BLOCK_BYTES = 64;
    private static final int WORDS = 16;
    private static final int STEPS = 80;

    /** One hex digit per step: the index of its message word, and below, the number of bits that it rotates by. */
    private static final String LEFT_WORDS =
            "0123456789abcdef" + "74d1a6f3c0952eb8" + "3ae49f812706db5c" + "19ba08c4d37fe562" + "40597c2ae138b6fd";

    private static final String RIGHT_WORDS =
            "5e7092b4d6f81a3c" + "6b370d5aef8c4912" + "f5137e69b8c2a04d" + "86413bf05c2d97ae" + "cfa4158762de039b";
    private static final String LEFT_TURNS =
            "befc5879bdef6798" + "768db97f7cf9b7dc" + "bd67e9dfe8d65c75" + "bcefef989e56865c" + "9f5b68dc5cdeb856";
    private static final String RIGHT_TURNS =
            "899bdff5778beec6" + "9df7c89b77c76fdb" + "97fb866ecd5edd75" + "f58bee6e69c9c5f8" + "85c9c5e68d65fdbb";
    private static final int[] LEFT_CONSTANTS = {0, 0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xa953fd4e};
    private static final int[] RIGHT_CONSTANTS = {0x50a28be6, 0x5c4dd124, 0x6d703ef3, 0x7a6d76e9, 0};

    private Ripemd160() {}

    static byte[] of(byte[] message) {
        int blocks = (message.length + 8) / BLOCK_BYTES + 1;
        ByteBuffer padded = ByteBuffer.allocate(blocks * BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        padded.put(message).put((byte) 0x80);
        padded.putLong(padded.capacity() - 8, 8L * message.length);
        int[] state = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
        int[] block = new int[WORDS];
        IntBuffer words = padded.rewind().asIntBuffer();
        while (words.hasRemaining()) {
            words.get(block);
            add(state, line(state, block, true), line(state, block, false));
        }
        ByteBuffer hash = ByteBuffer.allocate(4 * state.length).order(ByteOrder.LITTLE_ENDIAN);
        Arrays.stream(state).forEach(hash::putInt);
        return hash.array();
    }

    private static int[] line(int[] state, int[] block, boolean left) {
        int[] v = state.clone();
        for (int step = 0; step < STEPS; step++) {
            int round = step / WORDS;
            int word = block[Character.digit((left ? LEFT_WORDS : RIGHT_WORDS).charAt(step), WORDS)];
            int turn = Character.digit((left ? LEFT_TURNS : RIGHT_TURNS).charAt(step), WORDS);
            int mixed = mix(left ? round : LEFT_CONSTANTS.length - 1 - round, v[1], v[2], v[3]);
            int sum = v[0] + mixed + word + (left ? LEFT_CONSTANTS : RIGHT_CONSTANTS)[round];
            int next = Integer.rotateLeft(sum, turn) + v[4];
            v[0] = v[4];
            v[4] = v[3];
            v[3] = Integer.rotateLeft(v[2], 10);
            v[2] = v[1];
            v[1] = next;
        }
        return v;
    }

    private static int mix(int function, int x, int y, int z) {
        return switch (function) {
            case 0 -> x ^ y ^ z;
            case 1 -> (x & y) | (~x & z);
            case 2 -> (x | ~y) ^ z;
            case 3 -> (x & z) | (y & ~z);
            default -> x ^ (y | ~z);
        };
    }

    private static void add(int[] state, int[] left, int[] right) {
        int[] before = state.clone();
        Arrays.setAll(state, i -> before[(i + 1) % 5] + left[(i + 2) % 5] + right[(i + 3) % 5]);
    }
}
