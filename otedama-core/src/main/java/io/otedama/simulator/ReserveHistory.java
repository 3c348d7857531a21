package io.otedama.simulator;

/**
 * Follows the reserve of one run from the first day to the last. Between blocks a reserve only falls, so it is enough to look
 * at it before and after each block. Amounts are in base units. Not thread-safe.
 */
final class ReserveHistory {
    private final long deposit;
    private long balance;
    private long lowest;
    private boolean wasSpent;
    private double blockWork;
    private int blocks;
    private double income;
    private double squaredIncome;

    ReserveHistory(long deposit) {
        this.deposit = deposit;
        this.balance = deposit;
        this.lowest = deposit;
    }

    /** @param isSpent whether the pool would reject shares */
    void onBalance(long reserve, boolean isSpent) {
        balance = reserve;
        lowest = Math.min(lowest, reserve);
        wasSpent |= isSpent;
    }

    /** Call with the reserve after a block in the chain, and {@link #onBalance} before it. */
    void onBlock(long reserve) {
        double added = (double) reserve - balance;
        blocks++;
        income += added;
        squaredIncome += added * added;
        balance = reserve;
    }

    /** @param work a multiple of the expected work per block */
    void onWork(double work) {
        blockWork += work;
    }

    long change() {
        return balance - deposit;
    }

    /** Returns the smallest deposit that would have lasted. */
    long drawdown() {
        return deposit - lowest;
    }

    boolean isRuined() {
        return wasSpent || lowest < 0;
    }

    double blockWork() {
        return blockWork;
    }

    int blocks() {
        return blocks;
    }

    /** Returns what the blocks added. */
    double income() {
        return income;
    }

    double squaredIncome() {
        return squaredIncome;
    }

    /** Returns what the shares took. */
    double spending() {
        return income - change();
    }
}
