package io.otedama.gateway.remote;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import java.util.List;

/** What people are told of a job: nobody mines here. */
record ReportedJob(long number, int height, Target networkTarget) implements MiningJob {
    static ReportedJob of(MiningJob job) {
        return new ReportedJob(job.number(), job.height(), job.networkTarget());
    }

    @Override
    public String id() {
        return Long.toHexString(number);
    }

    @Override
    public Purpose purpose() {
        return Purpose.REFRESH;
    }

    @Override
    public int version() {
        return 0;
    }

    @Override
    public Hash256 previousBlock() {
        return Hash256.ZERO;
    }

    @Override
    public int bits() {
        return networkTarget.toCompact();
    }

    @Override
    public long minTime() {
        return 0;
    }

    @Override
    public long curTime() {
        return 0;
    }

    @Override
    public List<Hash256> merkleBranch() {
        return List.of();
    }

    @Override
    public JobVariant variant(ClientClass clientClass) {
        throw new UnsupportedOperationException("nobody mines at a gateway");
    }

    @Override
    public List<JobVariant> variants() {
        return List.of();
    }
}
