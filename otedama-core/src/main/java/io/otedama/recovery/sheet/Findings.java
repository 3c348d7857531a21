package io.otedama.recovery.sheet;

import io.otedama.operation.Operation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Collects the sentences that stand beside a sheet's amounts. Not thread-safe. */
final class Findings {
    /** Enough to see the pattern. The sheet's own lines are always complete. */
    private static final int MAX_PROBLEMS = 100;

    private final List<String> waits = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<Operation> operations = EnumSet.noneOf(Operation.class);
    private int unlistedProblems;

    /** Adds something that must happen before the amounts are complete. */
    void waitFor(String sentence) {
        waits.add(sentence);
    }

    /** Adds a wait whose sentence asks for an operation. */
    void waitFor(Operation remedy, String sentence) {
        operations.add(remedy);
        waitFor(sentence);
    }

    /** Adds a cell that the operator must fill or correct. */
    void problem(String sentence) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(sentence);
        } else {
            unlistedProblems++;
        }
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    boolean isWaiting() {
        return !waits.isEmpty();
    }

    boolean blocksApproval() {
        return isWaiting() || !problems.isEmpty();
    }

    List<String> waits() {
        return waits;
    }

    List<String> operations() {
        return operations.stream().map(Operation::name).toList();
    }

    List<String> problems() {
        List<String> all = new ArrayList<>(problems);
        if (unlistedProblems > 0) {
            all.add("There are " + unlistedProblems + " more problems.");
        }
        return all;
    }

    List<String> notes() {
        return notes;
    }
}
