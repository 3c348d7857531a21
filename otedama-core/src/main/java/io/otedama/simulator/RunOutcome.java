package io.otedama.simulator;

import java.util.List;

/**
 * What one {@link PoolRun} measured. Amounts are in base units.
 *
 * @param accounts in the order of the participants
 * @param feeIncome until the last day ends
 * @param firstBlockPart the part of the first block in the chain that miners receive
 * @param blocks the blocks that entered the chain until the last day ends
 * @param isCutOff whether the run ended while blocks still paid for the participants' shares
 */
record RunOutcome(
        List<Account> accounts,
        long feeIncome,
        ReserveHistory reserve,
        double firstBlockPart,
        int blocks,
        boolean isCutOff,
        List<Sample> samples) {

    /**
     * The result of one participant. Both kinds of luck have a mean of exactly zero, whatever the scheme.
     *
     * @param poolLuck its part of the pool's rewards by hashrate, less the mean of that
     * @param ownLuck the rewards of the blocks that it found, less its part by hashrate
     * @param firstCreditMillis {@link SimulatedLedger#NEVER} if it has none
     */
    record Account(
            double expectedValue,
            long earned,
            long earnedByLastDay,
            long firstCreditMillis,
            double poolLuck,
            double ownLuck,
            boolean hasFoundBlock) {}

    /**
     * The ledger at one of the evenly spaced times of the plots.
     *
     * @param payable of all participants together
     */
    record Sample(long payable, long reserveChange) {}

    double expectedValue() {
        return accounts.stream().mapToDouble(Account::expectedValue).sum();
    }

    double poolLuck() {
        return accounts.stream().mapToDouble(Account::poolLuck).sum();
    }
}
