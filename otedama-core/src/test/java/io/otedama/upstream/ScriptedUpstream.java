package io.otedama.upstream;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Sha256d;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.PoolClock;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A fake upstream pool that the test controls, without a socket. It sends its first job as soon as it is started. */
public final class ScriptedUpstream implements UpstreamPool {

    static final byte[] PAYEE = Hex.decode("0014751e76e8199196d454941c45d1b3a323f1433bd6");
    static final String PAYEE_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    final List<byte[]> submitted = Collections.synchronizedList(new ArrayList<>());
    final List<BigInteger> hashrates = Collections.synchronizedList(new ArrayList<>());
    volatile UpstreamVerdict verdict = UpstreamVerdict.ACCEPTED;
    int extranonceBytes = 8;
    int versionMask = 0x1fffe000;
    int height = 100;
    /** How far the height in its coinbase is above the real one. */
    int heightError;

    int bits = 0x1703a30c;
    long paid = 99;
    Difficulty difficulty = Difficulty.of(1_024);
    int coinbasePadding;
    int branchLength;
    int reconnects;
    Listener listener;

    private final PoolClock clock;
    private final byte id;
    private int work;

    public ScriptedUpstream(PoolClock clock, int id) {
        this.clock = clock;
        this.id = (byte) id;
    }

    /** Sets the share difficulty and the network target of its jobs. */
    public ScriptedUpstream withDifficulty(Difficulty shareDifficulty, int networkBits) {
        bits = networkBits;
        difficulty = shareDifficulty;
        return this;
    }

    public void respondWith(UpstreamVerdict response) {
        verdict = response;
    }

    static Hash256 block(int height) {
        return Sha256d.of(BigInteger.valueOf(height).toByteArray());
    }

    public void sendNewWork(boolean clean) {
        work++;
        listener.onJob(job(clean));
    }

    /** Returns the current work, as a pool sends it again under a new job id. */
    UpstreamJob job(boolean clean) {
        byte[] script = ByteArrays.concat(CoinbaseHeight.write(height + heightError), new byte[] {id});
        ByteBuffer prefix = LittleEndian.bytes(42 + script.length);
        prefix.putInt(1).put((byte) 1).put(new byte[36]);
        prefix.put((byte) (script.length + extranonceBytes)).put(script);
        ByteBuffer suffix = LittleEndian.bytes(50 + coinbasePadding);
        suffix.putInt(work).put((byte) 2);
        suffix.putLong(paid).put((byte) PAYEE.length).put(PAYEE);
        suffix.putLong(100 - paid).put((byte) 1).put((byte) 0x51).putInt(0);
        return new UpstreamJob(
                new BlockHeader(0x20000000, block(height), Hash256.ZERO, (int) (clock.epochMillis() / 1000), bits, 0),
                prefix.array(),
                extranonceBytes,
                suffix.array(),
                Collections.nCopies(branchLength, Hash256.ZERO),
                versionMask,
                difficulty.toTarget(1),
                clean,
                (extranonce2, version, time, nonce, callback) -> {
                    submitted.add(extranonce2);
                    callback.accept(verdict);
                });
    }

    @Override
    public String address() {
        return "pool.example:3333";
    }

    @Override
    public void start(Request request, Listener listener) {
        this.listener = listener;
        sendNewWork(true);
    }

    @Override
    public void announceHashrate(BigInteger hashesPerSecond) {
        hashrates.add(hashesPerSecond);
    }

    @Override
    public void reconnect() {
        reconnects++;
    }

    @Override
    public void close() {}
}
