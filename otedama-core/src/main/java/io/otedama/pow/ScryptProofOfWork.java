package io.otedama.pow;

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
        return ScryptMixers.wide().map(ScryptProofOfWork::new);
    }
}
