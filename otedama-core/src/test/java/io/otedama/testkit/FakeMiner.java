package io.otedama.testkit;

import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.ShareSubmission;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A miner that runs on the front end's thread. It builds headers independently of the validator, so that validator bugs
 * are detected.
 */
public final class FakeMiner implements MinerConnection {
    public final Map<Long, ShareVerdict> verdicts = new LinkedHashMap<>();
    private final Sha256d hasher = new Sha256d();
    private final FakeFrontEnd frontEnd;
    public final MinerSession session;
    public Worker worker;
    private long nextToken = 1;
    public int deliveries;

    public FakeMiner(FakeFrontEnd frontEnd, String user, String password) {
        this.frontEnd = frontEnd;
        this.session = frontEnd.lane().connect(this);
        if (session != null) {
            this.worker = session.authorize(user, password);
        }
    }

    /** Logs in as soon as a full pool has room: a worker stays in use until shortly after its last share's verdict. */
    public static FakeMiner awaitLogin(FakeFrontEnd frontEnd, String user) {
        return await().pollInSameThread()
                .until(() -> new FakeMiner(frontEnd, user, "x"), miner -> miner.worker != null);
    }

    @Override
    public String remoteAddress() {
        return "192.0.2.1";
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {
        if (verdicts.put(token, verdict) != null) {
            throw new IllegalStateException("two verdicts for " + token);
        }
    }

    @Override
    public void onVerdictsDelivered() {
        deliveries++;
    }

    /**
     * Returns a submission whose hash meets {@code target} but not {@code harder}, which is null for no upper limit.
     */
    public ShareSubmission solve(MiningJob job, long extranonce2, Target target, Target harder) {
        return solve(job, extranonce2, (int) job.curTime(), 0, false, target, harder);
    }

    public ShareSubmission solve(
            MiningJob job,
            long extranonce2,
            int ntime,
            int versionBits,
            boolean hasVersionBits,
            Target target,
            Target harder) {
        ShareSubmission s = new ShareSubmission();
        s.worker = worker;
        s.jobNumber = job.number();
        s.extranonce2 = extranonce2;
        s.extranonce2Size = session.extranonce2Size();
        s.ntime = ntime;
        s.hasVersionBits = hasVersionBits;
        s.versionBits = versionBits;
        int mask = session.versionMask();
        int version = hasVersionBits ? (job.version() & ~mask) | (versionBits & mask) : job.version();
        byte[] header = header(job, extranonce2, version, ntime, 0).toBytes();
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        byte[] hash = new byte[Hash256.BYTES];
        for (int nonce = 0; nonce < 50_000_000; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            hasher.hash(header, 0, BlockHeader.BYTES, hash, 0);
            if (target.isMetBy(hash, 0) && (harder == null || !harder.isMetBy(hash, 0))) {
                s.nonce = nonce;
                return s;
            }
        }
        throw new IllegalStateException("no nonce found");
    }

    public BlockHeader header(MiningJob job, long extranonce2, int version, int ntime, int nonce) {
        JobVariant variant = job.variant(session.clientClass(), session.owner());
        ByteArrayOutputStream coinbase = new ByteArrayOutputStream();
        coinbase.writeBytes(variant.coinbasePrefix());
        for (int i = session.extranonce1Size() - 1; i >= 0; i--) {
            coinbase.write((int) (session.extranonce1() >>> (8 * i)));
        }
        for (int i = session.extranonce2Size() - 1; i >= 0; i--) {
            coinbase.write((int) (extranonce2 >>> (8 * i)));
        }
        coinbase.writeBytes(variant.coinbaseSuffix());
        Hash256 root = MerkleTree.fold(Sha256d.of(coinbase.toByteArray()), job.merkleBranch());
        return new BlockHeader(version, job.previousBlock(), root, ntime, job.bits(), nonce);
    }

    public BlockHeader header(MiningJob job, ShareSubmission s) {
        return header(job, s.extranonce2, job.version(), s.ntime, s.nonce);
    }

    /** Submits and waits for the final verdict. */
    public ShareVerdict submit(ShareSubmission s) throws InterruptedException {
        s.token = nextToken++;
        ShareVerdict verdict = frontEnd.lane().submit(session, s);
        if (verdict != ShareVerdict.PENDING) {
            return verdict;
        }
        while (!verdicts.containsKey(s.token)) {
            if (!frontEnd.awaitReplies()) {
                throw new IllegalStateException("no verdict for share " + s.token);
            }
        }
        return verdicts.get(s.token);
    }
}
