package io.otedama.pow;

import java.util.Arrays;

/**
 * Computes scrypt(password = salt = header, N = 1024, r = 1, p = 1, 32 bytes) as defined in RFC 7914. It hashes as
 * many headers at once as its mixer has SIMD lanes, or one by one if fewer than half would be used. Allocates only
 * in its constructor. Not thread-safe.
 */
final class ScryptHasher implements PowHasher {
    private final ScryptMixer scalarMixer;
    private final int[] scalarWords = new int[ScryptMixer.BLOCK_WORDS];
    private final ScryptMixer mixer;
    private final ScryptFrame[] frames;
    private final int[] words;

    ScryptHasher(ScryptMixer mixer) {
        this.scalarMixer = mixer.lanes() == 1 ? mixer : new ScryptMix();
        this.mixer = mixer;
        this.frames = new ScryptFrame[mixer.lanes()];
        this.words = new int[ScryptMixer.BLOCK_WORDS * frames.length];
        Arrays.setAll(frames, i -> new ScryptFrame());
    }

    @Override
    public void hash(byte[] header, int headerOffset, byte[] out, int outOffset) {
        // Check the ranges first: a partly updated digest would corrupt the next hash.
        PowHasher.requireRanges(header, headerOffset, out, outOffset);
        frames[0].expand(header, headerOffset, scalarWords, 0, 1);
        scalarMixer.mix(scalarWords);
        frames[0].reduce(scalarWords, 0, 1, out, outOffset);
    }

    @Override
    public int lanes() {
        return frames.length;
    }

    @Override
    public void hashAll(byte[][] headers, byte[][] out, int count) {
        int done = 0;
        while (2 * (count - done) >= frames.length) {
            int batchSize = Math.min(frames.length, count - done);
            hashBatch(headers, out, done, batchSize);
            done += batchSize;
        }
        for (; done < count; done++) {
            hash(headers[done], 0, out[done], 0);
        }
    }

    /** Hashes up to one header per lane. Unused lanes mix their previous contents. */
    private void hashBatch(byte[][] headers, byte[][] out, int from, int count) {
        int lanes = frames.length;
        for (int i = 0; i < count; i++) {
            PowHasher.requireRanges(headers[from + i], 0, out[from + i], 0);
            frames[i].expand(headers[from + i], 0, words, i, lanes);
        }
        mixer.mix(words);
        for (int i = 0; i < count; i++) {
            frames[i].reduce(words, i, lanes, out[from + i], 0);
        }
    }
}
