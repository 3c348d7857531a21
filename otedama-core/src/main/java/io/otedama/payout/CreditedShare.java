package io.otedama.payout;

import io.otedama.spi.ShareRecord;
import java.util.function.IntFunction;

/** A credited share as schemes see it. Reused; allocates nothing. */
public final class CreditedShare {
    private long sequence;
    private int account;
    private long workHi;
    private long workLo;
    private int bits;
    private long subsidy;
    private long epochMillis;
    private int workerId;
    private IntFunction<String> workerNames;

    /** Of shares without a worker. */
    public CreditedShare() {
        this(workerId -> "");
    }

    /**
     * @param workerNames by the ids of the journal; asked only when a scheme wants a name
     */
    public CreditedShare(IntFunction<String> workerNames) {
        this.workerNames = workerNames;
    }

    /**
     * Takes the values of a record.
     *
     * @param accountId whose it is
     * @param jobSubsidy what the block of its job creates, base units; 0 when it is not known
     */
    public CreditedShare set(ShareRecord share, int accountId, long jobSubsidy) {
        return set(share.sequence(), accountId, share.workHi(), share.workLo(), share.bits(), jobSubsidy)
                .by(share.workerId(), share.epochMillis());
    }

    /** Leaves worker and time as they are: see {@link #by}. */
    public CreditedShare set(long sequenceNumber, int accountId, long hi, long lo, int compactBits, long jobSubsidy) {
        sequence = sequenceNumber;
        account = accountId;
        workHi = hi;
        workLo = lo;
        bits = compactBits;
        subsidy = jobSubsidy;
        return this;
    }

    /** Sets the worker, by its id in the journal, and the time. */
    public CreditedShare by(int journalWorkerId, long millis) {
        workerId = journalWorkerId;
        epochMillis = millis;
        return this;
    }

    public CreditedShare set(CreditedShare other) {
        workerNames = other.workerNames;
        return set(other.sequence, other.account, other.workHi, other.workLo, other.bits, other.subsidy)
                .by(other.workerId, other.epochMillis);
    }

    /** Place in the journal. */
    public long sequence() {
        return sequence;
    }

    /** Account number. */
    public int account() {
        return account;
    }

    /**
     * The name under which the worker has logged in, such as {@code alice.rig7}, followed by its addresses on merged chains, if any:
     * {@code alice.rig7.DOGE=ADDRESS}. Name and {@link #account()} identify a worker, also one that returns after months: the journal's
     * ids do not, so schemes never see them. Empty when the books know no worker: for the later shares that a replaced scheme sees, and
     * on a merged coin for a worker without an address there.
     */
    public String worker() {
        return workerNames.apply(workerId);
    }

    /**
     * When the share was written to the journal, in milliseconds since 1970; the same in every replay. That of the last share is a
     * scheme's "now". It is what the clock of the leading machine showed, so it may be equal to that of the share before, step back, or
     * jump by years: only {@link #sequence()} orders shares. {@link SlidingWindow#byTime} allows for that.
     */
    public long epochMillis() {
        return epochMillis;
    }

    /** Upper half of the credited work (expected hashes, unsigned 128 bit). */
    public long workHi() {
        return workHi;
    }

    public long workLo() {
        return workLo;
    }

    /** Compact network target of the share's job. */
    public int bits() {
        return bits;
    }

    /** What the block of the share's job creates, without fees, base units; 0 for a share that is read again. */
    public long subsidy() {
        return subsidy;
    }
}
