package io.otedama.pow;

import io.otedama.chain.BlockHeader;
import io.otedama.internal.Sha256;
import java.security.MessageDigest;

/** SHA-256 of Skein-512 (version 1.3, 512 bits) of the header; one of DigiByte's. */
public final class SkeinProofOfWork extends BuiltInProofOfWork {
    /** The name by which configurations ask for it. */
    public static final String NAME = "skein";

    /** Cheap: memory is taken by {@link #newHasher()}. */
    public SkeinProofOfWork() {
        super(NAME, CostClass.CHEAP, 1);
    }

    @Override
    public PowHasher newHasher() {
        MessageDigest sha = Sha256.digest();
        Skein512 skein = new Skein512();
        byte[] middle = new byte[Hash512.BYTES];
        return (header, headerOffset, out, outOffset) -> {
            PowHasher.requireRanges(header, headerOffset, out, outOffset);
            skein.hash(header, headerOffset, BlockHeader.BYTES, middle);
            sha.update(middle);
            Sha256.finish(sha, out, outOffset);
        };
    }
}
