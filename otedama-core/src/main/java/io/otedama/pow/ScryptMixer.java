package io.otedama.pow;

/**
 * The memory-hard half of scrypt: SMix with N = 1024 and r = 1 (RFC 7914, section 5), on one or more headers at once. Allocates
 * only in its constructor. Not thread-safe.
 */
interface ScryptMixer {
    /** The number of little-endian words in one header's block. */
    int BLOCK_WORDS = 32;

    int ROWS = 1024;

    /** Returns the number of headers that are mixed at once. */
    int lanes();

    /** Mixes in place; word w of lane l is at {@code w * lanes() + l}. */
    void mix(int[] words);
}
