package io.otedama.simulation.world;

/**
 * A simulated miner.
 *
 * @param workPerStep its hashrate
 * @param hardwareFloor the work below which its hardware reports no share, whatever the pool asks for; 0 for none
 * @param declaredMinimum the minimum share work that it asks for in its password; 0 for none
 * @param hasSmallCoinbaseLimit whether its firmware accepts only the smallest coinbase
 * @param idlePercent the part of its hours in which it is switched off
 * @param worker the part of its login after the account
 * @param isFixed whether it asks for its declared minimum as a fixed difficulty
 */
public record Miner(
        String name,
        long workPerStep,
        long hardwareFloor,
        long declaredMinimum,
        boolean hasSmallCoinbaseLimit,
        int idlePercent,
        String worker,
        boolean isFixed) {
    public Miner(
            String name,
            long workPerStep,
            long hardwareFloor,
            long declaredMinimum,
            boolean hasSmallCoinbaseLimit,
            int idlePercent) {
        this(name, workPerStep, hardwareFloor, declaredMinimum, hasSmallCoinbaseLimit, idlePercent, "rig", false);
    }
}
