package io.otedama.simulation.world;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;

/**
 * The size of a simulated network's numbers, with its proof of work and the unit in which the simulation counts work. Both
 * scales have about as many shares per block.
 */
public enum Scale {
    /** Real SHA-256d, with some thousand hashes per block. The unit of work is one hash. */
    SMALL {
        @Override
        public long scale(long smallWork) {
            return smallWork;
        }

        @Override
        public String difficultyOf(long work) {
            return BigDecimal.valueOf(work)
                    .divide(BigDecimal.valueOf(1L << 32), new MathContext(15, RoundingMode.DOWN))
                    .toPlainString();
        }

        @Override
        public long workOf(double difficulty) {
            return Math.max(1, (long) (difficulty * HASHES_AT_DIFFICULTY_ONE));
        }

        @Override
        public double luck(ByteBuffer header) {
            return Headers.luck(header);
        }

        @Override
        int shiftFor(long work) {
            return 0;
        }

        @Override
        int nonceStep() {
            return 1;
        }
    },

    /**
     * SHA-256d shifted right by the nonce's low byte. A block's hashes do not fit a {@code long}, so the unit of work is a
     * share of difficulty 1. Rounding a block's work to that unit changes no amount by a thousandth of a base unit.
     */
    MAINNET {
        @Override
        public long scale(long smallWork) {
            return smallWork << 36;
        }

        @Override
        public String difficultyOf(long work) {
            return Long.toString(work);
        }

        @Override
        public long workOf(double difficulty) {
            return Math.round(difficulty);
        }

        @Override
        public double luck(ByteBuffer header) {
            int shift = Byte.toUnsignedInt(header.get(Headers.NONCE_OFFSET));
            return Math.scalb(Headers.luck(header), shift) / HASHES_AT_DIFFICULTY_ONE;
        }

        /** A greater shift would leave out the weakest hashes that meet the target, which looks like a hardware floor. */
        @Override
        int shiftFor(long work) {
            return Math.getExponent(work * HASHES_AT_DIFFICULTY_ONE);
        }

        @Override
        int nonceStep() {
            return 1 << Byte.SIZE;
        }
    };

    private static final double HASHES_AT_DIFFICULTY_ONE = 0x1p32 * 65_536 / 65_535;

    /** Converts an amount of work from the small scale to this one. */
    public abstract long scale(long smallWork);

    public abstract String difficultyOf(long work);

    public abstract long workOf(double difficulty);

    /** Returns the work of the hardest target that the header's proof of work meets. */
    public abstract double luck(ByteBuffer header);

    abstract int shiftFor(long work);

    abstract int nonceStep();

    /** Finds a nonce whose hash is in the band, writes it to the header and returns it. */
    int solve(ByteBuffer header, LuckBand band) {
        int nonce = shiftFor(band.atLeast());
        while (!band.contains(luck(header.putInt(Headers.NONCE_OFFSET, nonce)))) {
            nonce += nonceStep();
        }
        return nonce;
    }
}
