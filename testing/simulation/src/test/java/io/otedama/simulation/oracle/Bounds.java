package io.otedama.simulation.oracle;

/** The least and the most that a miner can have earned, in base units. They differ where the rules leave room. */
public record Bounds(long least, long most) {
    public static final Bounds ZERO = new Bounds(0, 0);

    public static Bounds exactly(long amount) {
        return new Bounds(amount, amount);
    }

    Bounds plus(Bounds other) {
        return new Bounds(least + other.least, most + other.most);
    }

    Bounds max(Bounds other) {
        return new Bounds(Math.max(least, other.least), Math.max(most, other.most));
    }

    /** Returns bounds that allow either outcome. */
    Bounds or(Bounds other) {
        return new Bounds(Math.min(least, other.least), Math.max(most, other.most));
    }
}
