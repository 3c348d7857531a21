package io.otedama.simulation;

import io.otedama.simulation.oracle.JobValue;
import io.otedama.simulation.oracle.ObservedChain;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A chain for tests of the oracle's rules, which shows only what the test has set. */
final class FakeChain implements ObservedChain {
    static final int MATURITY = 11;
    static final long REWARD = 1_000_000;
    static final long WORK = 100;
    static final JobValue JOB = new JobValue(WORK, REWARD, 0);

    private final Map<String, Integer> confirmations = new HashMap<>();
    private final Set<String> paidInCoinbase = new HashSet<>();
    private final Map<List<String>, Long> coinbaseOutputs = new HashMap<>();

    void setConfirmations(String block, int count) {
        confirmations.put(block, count);
    }

    void payInCoinbase(String block, String miner, long amount) {
        coinbaseOutputs.put(List.of(block, miner), amount);
    }

    void payInEveryCoinbase(String miner) {
        paidInCoinbase.add(miner);
    }

    @Override
    public String name() {
        return "fakecoin";
    }

    @Override
    public long blockWork() {
        return WORK;
    }

    @Override
    public long subsidy() {
        return REWARD;
    }

    @Override
    public int walletMaturity() {
        return MATURITY;
    }

    @Override
    public int confirmations(String block) {
        return confirmations.getOrDefault(block, 0);
    }

    @Override
    public long reward(String block) {
        return REWARD;
    }

    @Override
    public long coinbaseOutput(String block, String miner) {
        return coinbaseOutputs.getOrDefault(List.of(block, miner), 0L);
    }

    @Override
    public boolean coinbasePays(String block, String miner) {
        return paidInCoinbase.contains(miner) || coinbaseOutput(block, miner) > 0;
    }

    @Override
    public long received(String miner) {
        return 0;
    }

    @Override
    public long transactionFees() {
        return 0;
    }
}
