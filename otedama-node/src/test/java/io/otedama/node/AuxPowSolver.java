package io.otedama.node;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.MergedWork;

/**
 * Solves blocks of a merge-mined chain by assembling the AuxPoW byte by byte, with the header of a made-up parent
 * chain.
 */
final class AuxPowSolver {
    /** An address that is valid on the regtest networks. */
    static final String ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private static final int PARENT_VERSION = 0x20000000;

    private AuxPowSolver() {}

    static byte[] solve(MergedWork work, ProofOfWork algorithm) {
        String zeros = "00".repeat(Hash256.BYTES);
        String coinbase = "0100000001" + zeros + "ffffffff2f02c800" // The script is 47 bytes long.
                + "fabe6d6d" + work.hash() + "0100000000000000" + "ffffffff" + "00" + "00000000";
        Hash256 root = Sha256d.of(Hex.decode(coinbase));
        PowHasher hasher = algorithm.newHasher();
        Target target = Target.ofCompact(work.bits());
        byte[] pow = new byte[Hash256.BYTES];
        for (int nonce = 0; ; nonce++) {
            byte[] header = new BlockHeader(PARENT_VERSION, Hash256.ZERO, root, 0, 0, nonce).toBytes();
            hasher.hash(header, 0, pow, 0);
            if (target.isMetBy(pow, 0)) {
                return Hex.decode(coinbase + zeros + "00" + "00000000" + "00" + "00000000" + Hex.encode(header));
            }
        }
    }
}
