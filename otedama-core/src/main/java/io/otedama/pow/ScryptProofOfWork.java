package io.otedama.pow;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Litecoin's and Dogecoin's scrypt: N = 1024, r = 1, p = 1 over the 80-byte header. Only the proof of work; a block's
 * identity stays its double SHA-256. A hash takes some 0.2 to 0.4 ms and each hasher holds 128 KiB.
 */
public final class ScryptProofOfWork extends BuiltInProofOfWork {
    /** The name by which configurations ask for it. */
    public static final String NAME = "scrypt";

    /** Expected hashes are counted so that target(1) is 0000ffff00…: 2^16 times easier than Bitcoin's difficulty 1. */
    public static final long SHARE_MULTIPLIER = 65_536;

    private static final String MODULE = "jdk.incubator.vector";
    private static final String VECTORS = "io.otedama.pow.VectorScryptMix";

    private final Supplier<ScryptMixer> mixers;

    /** Cheap: memory is taken by {@link #newHasher()}. */
    public ScryptProofOfWork() {
        this(ScryptMix::new);
    }

    private ScryptProofOfWork(Supplier<ScryptMixer> mixers) {
        super(NAME, CostClass.EXPENSIVE, SHARE_MULTIPLIER);
        this.mixers = mixers;
    }

    @Override
    public PowHasher newHasher() {
        return new ScryptHasher(mixers.get());
    }

    @Override
    public Optional<ProofOfWork> wide() {
        return vectorMixers().map(ScryptProofOfWork::new);
    }

    /**
     * Finds {@code VectorScryptMix}; empty where there are no vectors. The Java module that it needs is an incubating one, which nothing
     * may require: it is there when an option of the virtual machine adds it, or the manifest of the runnable jar lets it be loaded.
     */
    private static Optional<Supplier<ScryptMixer>> vectorMixers() {
        try {
            Module vectors = ModuleLayer.boot().findModule(MODULE).orElse(null);
            if (vectors == null) {
                vectors = (Module) Class.forName("jdk.internal.module.Modules")
                        .getMethod("loadModule", String.class)
                        .invoke(null, MODULE);
            }
            ScryptProofOfWork.class.getModule().addReads(vectors);
            Constructor<?> constructor = Class.forName(VECTORS).getDeclaredConstructor();
            return make(constructor).lanes() > 1 ? Optional.of(() -> make(constructor)) : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static ScryptMixer make(Constructor<?> constructor) {
        try {
            return (ScryptMixer) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a mixer could be made before", e);
        }
    }

    /**
     * scrypt(password = salt = header, N = 1024, r = 1, p = 1, 32 bytes) as RFC 7914 defines it. Of as many headers at once as its mixer has
     * lanes; of few of them one by one, which is quicker. Allocates only in its constructor. Not thread-safe.
     */
    private static final class ScryptHasher implements PowHasher {
        private final ScryptMixer single;
        private final int[] singleWords = new int[ScryptMixer.BLOCK_WORDS];
        private final ScryptMixer mixer;
        private final ScryptFrame[] frames;
        private final int[] words;

        ScryptHasher(ScryptMixer mixer) {
            this.single = mixer.lanes() == 1 ? mixer : new ScryptMix();
            this.mixer = mixer;
            this.frames = new ScryptFrame[mixer.lanes()];
            this.words = new int[ScryptMixer.BLOCK_WORDS * frames.length];
            Arrays.setAll(frames, i -> new ScryptFrame());
        }

        @Override
        public void hash(byte[] header, int headerOffset, byte[] out, int outOffset) {
            frames[0].expand(header, headerOffset, singleWords, 0, 1);
            single.mix(singleWords);
            frames[0].reduce(singleWords, 0, 1, out, outOffset);
        }

        @Override
        public int lanes() {
            return frames.length;
        }

        @Override
        public void hashAll(byte[][] headers, byte[][] out, int count) {
            int done = 0;
            while (2 * (count - done) >= frames.length) {
                int together = Math.min(frames.length, count - done);
                mixTogether(headers, out, done, together);
                done += together;
            }
            for (; done < count; done++) {
                hash(headers[done], 0, out[done], 0);
            }
        }

        /** Lanes without a header mix what they had before. */
        private void mixTogether(byte[][] headers, byte[][] out, int from, int count) {
            int lanes = frames.length;
            for (int i = 0; i < count; i++) {
                frames[i].expand(headers[from + i], 0, words, i, lanes);
            }
            mixer.mix(words);
            for (int i = 0; i < count; i++) {
                frames[i].reduce(words, i, lanes, out[from + i], 0);
            }
        }
    }
}
