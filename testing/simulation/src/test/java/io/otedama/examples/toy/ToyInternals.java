package io.otedama.examples.toy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;

/** Gives the simulation access to the example family's puzzle, which is package-private. */
public final class ToyInternals {
    private ToyInternals() {}

    public static Puzzle puzzle(Hash256 parent, Target target) {
        return new ToyPuzzle(parent, target, "");
    }
}
