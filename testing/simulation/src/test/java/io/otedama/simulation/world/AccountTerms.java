package io.otedama.simulation.world;

import java.util.HashMap;
import java.util.Map;

/** How customer accounts change when their miners are paid. Miners without an account have the coin's terms. */
public final class AccountTerms {
    private final World world;
    private final Map<String, Terms> byMiner = new HashMap<>();

    /** @param threshold null for the pool's */
    private record Terms(Long threshold, int periodSteps, int deferredUntilStep) {}

    AccountTerms(World world) {
        this.world = world;
    }

    /**
     * Sets a miner's terms.
     *
     * @param threshold the account's minimum payout in every coin; null for the pool's
     * @param periodSteps how long its schedule can keep a balance waiting
     * @param deferredUntilStep the last step in which its balance need not be paid, as during a hold or an address delay
     */
    public void set(String miner, Long threshold, int periodSteps, int deferredUntilStep) {
        byMiner.put(miner, new Terms(threshold, periodSteps, deferredUntilStep));
    }

    private Terms of(String miner) {
        return byMiner.getOrDefault(miner, new Terms(null, 0, -1));
    }

    public long threshold(Coin coin, String miner) {
        Long own = of(miner).threshold;
        return own == null ? world.paymentTerms(coin).threshold() : own;
    }

    public int periodSteps(String miner) {
        return of(miner).periodSteps;
    }

    public int deferredUntilStep(String miner) {
        return of(miner).deferredUntilStep;
    }
}
