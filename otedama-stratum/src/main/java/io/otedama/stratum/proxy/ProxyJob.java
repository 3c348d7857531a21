package io.otedama.stratum.proxy;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.v1.NotifyEncoder;
import java.util.HashSet;
import java.util.Set;

/** A channel's job as its machine sees it. Event loop of the machine. */
final class ProxyJob {
    /** Bytes of the extranonce that every machine is told as its extranonce1, all zero. */
    static final int EXTRANONCE1_BYTES = 4;

    /** Bytes that a machine chooses. */
    static final int EXTRANONCE2_BYTES = Uplink.EXTRANONCE_BYTES - EXTRANONCE1_BYTES;

    /** Shares of one job that are told apart; beyond it the pool alone does so. */
    private static final int MAX_SEEN = 4_096;

    private final long number;
    private final Sv2Job job;
    private final long line;
    private final ShareTarget told;
    private final boolean clean;

    private final Set<Hash256> seen = new HashSet<>();

    /**
     * @param number for the machine; grows from job to job
     * @param line number of the connection it came over
     * @param told the difficulty that the machine hears
     * @param clean the machine is to leave older jobs at once
     */
    ProxyJob(long number, Sv2Job job, long line, ShareTarget told, boolean clean) {
        this.line = line;
        this.number = number;
        this.job = job;
        this.clean = clean;
        this.told = told;
    }

    long line() {
        return line;
    }

    Sv2Job upstream() {
        return job;
    }

    Difficulty difficulty() {
        return told.difficulty();
    }

    /** What the machine was asked for: easier than what the pool asks, where that is no power of two. */
    Target advertised() {
        return told.target();
    }

    /** The extranonce as the pool knows it. */
    byte[] extranonce(byte[] extranonce2) {
        return ByteArrays.concat(new byte[job.extranonceSize() - extranonce2.length], extranonce2);
    }

    /** False when this header was submitted before. */
    boolean isNew(Hash256 header) {
        return seen.size() >= MAX_SEEN || seen.add(header);
    }

    String id() {
        return Long.toHexString(number);
    }

    /** With the machines' bits clear: firmware that replaces them and firmware that adds to them then mean the same. */
    int version() {
        return job.version() & ~(job.versionMask() & MachineShares.WIDEST_MASK);
    }

    /** Its {@code mining.notify}: what the pool gave the channel ends {@code coinb1}. */
    byte[] notification() {
        byte[] channel = job.channel().extranonce().extranonce1Bytes();
        byte[] padding = new byte[job.extranonceSize() - Uplink.EXTRANONCE_BYTES];
        byte[] coinb1 = ByteArrays.concat(job.coinbasePrefix(), channel, padding);
        BlockHeader fields = new BlockHeader(version(), job.previousBlock(), Hash256.ZERO, job.time(), job.bits(), 0);
        return NotifyEncoder.job(id(), fields, coinb1, job.coinbaseSuffix(), job.merkleBranch(), clean);
    }
}
