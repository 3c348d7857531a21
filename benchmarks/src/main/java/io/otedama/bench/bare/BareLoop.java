package io.otedama.bench.bare;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The state shared by the connections of one event loop, including allocation-free share hashing. Confined to that
 * event loop after construction.
 */
final class BareLoop {
    /** The maximum input that is processed at once: the partial line left over plus the bytes just read. */
    private static final int MAX_INPUT_BYTES = 64 << 10;

    final byte[] input = new byte[MAX_INPUT_BYTES];

    /** The buffer for the responses to one input buffer. A response to a submit is never longer than the submit. */
    final byte[] responses = new byte[MAX_INPUT_BYTES + 1_024];

    /** The coinbase to hash next; the scanner writes extranonce2 into it. */
    final byte[] coinbase = new byte[BareConfig.COINBASE_BYTES];

    final Set<BareConnection> connections = new LinkedHashSet<>();
    final BareConfig config;
    final SubmitScanner scanner;
    BareJob job;

    private final Target target;
    private final Sha256d sha = new Sha256d();
    private final byte[] header = new byte[BlockHeader.BYTES];
    private final byte[] hashBuffer = new byte[2 * Hash256.BYTES];

    BareLoop(BareConfig config, BareJob first) {
        this.config = config;
        this.target = config.difficulty().toTarget(1);
        this.scanner = new SubmitScanner(config.extranonce2Size());
        this.job = first;
        deliver(first);
    }

    /** Sends a new job to every connection at once. From then on, only shares for this job are accepted. */
    void deliver(BareJob next) {
        job = next;
        System.arraycopy(next.coinbase, 0, coinbase, 0, coinbase.length);
        System.arraycopy(next.header, 0, header, 0, header.length);
        List.copyOf(connections).forEach(connection -> connection.send(next));
    }

    /**
     * Returns whether the share that the scanner has just parsed meets the target.
     *
     * @param versionMask the version bits that are taken from the share instead of the job
     */
    boolean meetsTarget(int extranonce1, int versionMask) {
        ByteArrays.putBigEndian(coinbase, BareJob.PREFIX_BYTES, Integer.BYTES, extranonce1);
        sha.hash(coinbase, 0, coinbase.length, hashBuffer, 0);
        byte[] nodes = job.branch;
        for (int i = 0; i < nodes.length; i += Hash256.BYTES) {
            System.arraycopy(nodes, i, hashBuffer, Hash256.BYTES, Hash256.BYTES);
            sha.hash(hashBuffer, 0, hashBuffer.length, hashBuffer, 0);
        }
        LittleEndian.INTS.set(header, 0, (BareJob.VERSION & ~versionMask) | (scanner.versionBits & versionMask));
        System.arraycopy(hashBuffer, 0, header, BlockHeader.MERKLE_OFFSET, Hash256.BYTES);
        LittleEndian.INTS.set(header, BlockHeader.TIME_OFFSET, scanner.time);
        LittleEndian.INTS.set(header, BlockHeader.NONCE_OFFSET, scanner.nonce);
        sha.hash(header, 0, header.length, hashBuffer, 0);
        return target.isMetBy(hashBuffer, 0);
    }
}
