package io.otedama.session;

import io.otedama.chain.Difficulty;

/** What can override the difficulty that a miner has requested, with the setting that controls it. */
enum DifficultyLimit {
    WORKER_FIXED("the operator's setting for this worker"),
    PORT_FIXED("this port's fixed difficulty (ports[].difficulty)"),
    POOL_FIXED("the pool's fixed difficulty (difficulty)"),
    POOL_MINIMUM("the pool's minimum (difficulty.min)"),
    PORT_MINIMUM("this port's minimum (ports[].min)"),
    FIRMWARE("the minimum for this device (firmware)"),
    HARDWARE_FLOOR("the hardware floor that this device's shares show"),
    OVERLOAD("the minimum that applies while the pool is overloaded"),
    POOL_MAXIMUM("the pool's maximum (difficulty.max)"),
    UPSTREAM("the difficulty of the upstream pool"),
    NETWORK("the network difficulty");

    private final String description;

    DifficultyLimit(String description) {
        this.description = description;
    }

    /** Returns a sentence that fits into the 256 characters that a Bitaxe displays. */
    String notice(Difficulty requested, Difficulty granted) {
        String change = granted.compareTo(requested) > 0 ? " was raised to " : " was lowered to ";
        return "Requested difficulty " + requested + change + granted + " by " + description + ".";
    }
}
