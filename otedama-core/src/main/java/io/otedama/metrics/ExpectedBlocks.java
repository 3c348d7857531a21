package io.otedama.metrics;

/**
 * How many blocks credited work should have contained, and how many it did. A credited share whose target is T was a block with
 * probability p = (T_network + 1) / (T + 1) = work / network work; the sum of p is the expected number of blocks.
 *
 * <pre>
 *   on a share       sum of work += work             exact, 128 bits
 *   bits change      settled += (sum - mark) / network work; mark = sum        the only division, once per network target
 *   read             settled + (sum - mark) / network work
 * </pre>
 *
 * <p>Expected blocks are a statistic for people and alarms, never money: a {@code double}, exact to about 2^-52.
 *
 * <p>One thread adds; any thread reads at any time and never makes the writer wait. Adding allocates nothing.
 */
final class ExpectedBlocks extends SeqLocked {

    private long sumHi;
    private long sumLo;
    private long markHi;
    private long markLo;
    private double settled;
    private long blocks;
    private int bits;

    /** Network work of {@link #bits}. */
    private double networkWork = 1;

    /**
     * One credited share. Only one thread may do this.
     *
     * @param networkBits compact network target of its job
     */
    void add(long workHi, long workLo, int networkBits, boolean isBlock) {
        long odd = beginWrite();
        if (networkBits != bits) {
            settled += sinceMark() / networkWork;
            markHi = sumHi;
            markLo = sumLo;
            bits = networkBits;
            networkWork = networkWork(networkBits);
        }
        long low = sumLo + workLo;
        sumHi += workHi + (Long.compareUnsigned(low, workLo) < 0 ? 1 : 0);
        sumLo = low;
        if (isBlock) {
            blocks++;
        }
        endWrite(odd);
    }

    /** What has been added until now; the three belong together. Any thread; allocates. */
    BlockExpectation read() {
        while (true) {
            long before = beginRead();
            double work = number(sumHi, sumLo);
            double expected = settled + sinceMark() / networkWork;
            long found = blocks;
            if (endRead(before)) {
                return new BlockExpectation(work, expected, found);
            }
            Thread.onSpinWait();
        }
    }

    private double sinceMark() {
        long borrow = Long.compareUnsigned(sumLo, markLo) < 0 ? 1 : 0;
        return number(sumHi - markHi - borrow, sumLo - markLo);
    }

    /** 2^256 / target, target = mantissa * 256^(exponent - 3); 2^256 / (target + 1) differs from it by less than one. */
    private static double networkWork(int compact) {
        int mantissa = compact & 0x7fffff;
        int exponent = compact >>> 24;
        return mantissa == 0 ? Double.POSITIVE_INFINITY : Math.scalb(1.0 / mantissa, 256 - 8 * (exponent - 3));
    }
}
