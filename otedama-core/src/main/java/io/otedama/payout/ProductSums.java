package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * Unsigned 192-bit sums of products of work and an amount, by index. That is enough for as long as the work itself adds
 * up to less than 2^128. Adding allocates nothing once the index is known. Not thread-safe.
 */
final class ProductSums {
    private static final int WORDS = 3;
    private static final BigInteger WORD_MASK =
            BigInteger.ONE.shiftLeft(Long.SIZE).subtract(BigInteger.ONE);
    private static final BigInteger MAX =
            BigInteger.ONE.shiftLeft(WORDS * Long.SIZE).subtract(BigInteger.ONE);

    /** Three words for each index, least significant first. */
    private long[] words = new long[0];

    private int limit;

    /** Adds {@code work · amount} to one sum. The work is unsigned, and the amount must not be negative. */
    void add(int index, long workHi, long workLo, long amount) {
        int at = locate(index);
        addWord(at, 0, workLo * amount);
        addWord(at, 1, multiplyHigh(workLo, amount));
        addWord(at, 1, workHi * amount);
        addWord(at, 2, multiplyHigh(workHi, amount));
    }

    private static long multiplyHigh(long unsigned, long amount) {
        return Math.multiplyHigh(unsigned, amount) + (unsigned < 0 ? amount : 0);
    }

    private void addWord(int at, int firstWord, long value) {
        long carry = value;
        for (int word = firstWord; carry != 0; word++) {
            if (word == WORDS) {
                throw new ArithmeticException("a sum of share values exceeds 192 bits");
            }
            words[at + word] += carry;
            carry = Long.compareUnsigned(words[at + word], carry) < 0 ? 1 : 0;
        }
    }

    /** Replaces one sum with a value that is not negative, or with the largest sum if it does not fit. */
    void set(int index, BigInteger value) {
        int at = locate(index);
        BigInteger limited = value.min(MAX);
        for (int word = 0; word < WORDS; word++) {
            words[at + word] = limited.shiftRight(word * Long.SIZE).longValue();
        }
    }

    BigInteger get(int index) {
        BigInteger sum = BigInteger.ZERO;
        for (int word = WORDS - 1; index < limit && word >= 0; word--) {
            sum = sum.shiftLeft(Long.SIZE)
                    .or(BigInteger.valueOf(word(index, word)).and(WORD_MASK));
        }
        return sum;
    }

    /** Returns whether one sum is less than another. Allocates nothing. */
    boolean isLess(int index, int otherIndex) {
        int word = WORDS - 1;
        while (word > 0 && word(index, word) == word(otherIndex, word)) {
            word--;
        }
        return Long.compareUnsigned(word(index, word), word(otherIndex, word)) < 0;
    }

    private long word(int index, int word) {
        return index < limit ? words[index * WORDS + word] : 0;
    }

    /** Makes room for an index, and returns the position of its first word. */
    private int locate(int index) {
        limit = Math.max(limit, index + 1);
        if (limit * WORDS > words.length) {
            words = Arrays.copyOf(words, Math.max(limit * WORDS, words.length * 2));
        }
        return index * WORDS;
    }

    void clear() {
        Arrays.fill(words, 0, limit * WORDS, 0);
        limit = 0;
    }

    void write(StateWriter out) {
        out.putInt(limit);
        for (int i = 0; i < limit * WORDS; i++) {
            out.putLong(words[i]);
        }
    }

    void read(StateReader in) {
        int count = in.getInt();
        for (int index = 0; index < count; index++) {
            int at = locate(index);
            for (int word = 0; word < WORDS; word++) {
                words[at + word] = in.getLong();
            }
        }
    }
}
