package io.otedama.bench.miner;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareSourceTest {
    private static final int SHARES = 200_000;

    /** A very cheap hash that depends only on the nonce. */
    private record NonceMixer(String name, CostClass costClass, long shareMultiplier) implements ProofOfWork {
        @Override
        public PowHasher newHasher() {
            return (header, at, hash, hashAt) -> {
                long mixed = ByteBuffer.wrap(header).getInt(BlockHeader.NONCE_OFFSET) * 0x9e37_79b9_7f4a_7c15L;
                hash[Hash256.BYTES - 1] = (byte) (((mixed ^ (mixed >>> 30)) * 0xbf58_476d_1ce4_e5b9L) >>> 56);
            };
        }
    }

    @Test
    void nonceOnlySearchFindsNoDuplicateShare() {
        ProofOfWork algorithm = new NonceMixer("mixing", ProofOfWork.CostClass.CHEAP, 1);
        byte[] none = {};
        AssignedJob standardChannelJob = new AssignedJob(
                new AssignedJob.SharedFields(0, Hash256.ZERO, none, none, List.of()),
                new AssignedJob.Tip(Hash256.ZERO, 0, 0x1d00ffff),
                none,
                0,
                Target.of(BigInteger.ONE.shiftLeft(250).subtract(BigInteger.ONE)));
        ShareSource source =
                new ShareSource(standardChannelJob, new MinerSettings("u", "x", algorithm, null, null, 1, false));
        int first = source.nonce;
        int[] nonces = new int[SHARES];
        for (int i = 0; i < SHARES; i++) {
            source.next(ShareKind.GOOD);
            nonces[i] = source.nonce;
        }
        assertThat(IntStream.of(nonces).sorted().distinct().count())
                .as("from nonce %d", first)
                .isEqualTo(SHARES);
    }
}
