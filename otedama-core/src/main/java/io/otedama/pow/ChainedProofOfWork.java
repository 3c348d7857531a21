package io.otedama.pow;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import java.util.List;
import java.util.function.Supplier;

/**
 * A proof of work that chains 512-bit hash functions, as X11 and Qubit do. The result is the first 256 bits of the last
 * hash.
 */
final class ChainedProofOfWork extends BuiltInProofOfWork {
    /** Dash's X11, which is also its block hash. */
    static final ChainedProofOfWork X11 = new ChainedProofOfWork(
            "x11",
            List.of(
                    Blake512::new,
                    Bmw512::new,
                    Groestl512::new,
                    Skein512::new,
                    Jh512::new,
                    Keccak512::new,
                    Luffa512::new,
                    CubeHash512::new,
                    Shavite512::new,
                    Simd512::new,
                    Echo512::new));

    /** Qubit, one of DigiByte's algorithms. */
    static final ChainedProofOfWork QUBIT = new ChainedProofOfWork(
            "qubit", List.of(Luffa512::new, CubeHash512::new, Shavite512::new, Simd512::new, Echo512::new));

    private final List<Supplier<Hash512>> functions;

    private ChainedProofOfWork(String name, List<Supplier<Hash512>> functions) {
        super(name, CostClass.EXPENSIVE, 1);
        this.functions = functions;
    }

    @Override
    public PowHasher newHasher() {
        Hash512[] hashes = functions.stream().map(Supplier::get).toArray(Hash512[]::new);
        byte[] middle = new byte[Hash512.BYTES];
        return (header, headerOffset, out, outOffset) -> {
            PowHasher.requireRanges(header, headerOffset, out, outOffset);
            hashes[0].hash(header, headerOffset, BlockHeader.BYTES, middle);
            for (int i = 1; i < hashes.length; i++) {
                hashes[i].hash(middle, 0, Hash512.BYTES, middle);
            }
            System.arraycopy(middle, 0, out, outOffset, Hash256.BYTES);
        };
    }
}
