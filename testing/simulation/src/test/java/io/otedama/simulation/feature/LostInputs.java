package io.otedama.simulation.feature;

import io.otedama.simulation.world.Excuses;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Another transaction spends an input of the next pending payment. If a thief made it, the payment must be cancelled and
 * made again. If it pays the same miners in part, it must be booked, and they may be paid only the rest.
 */
public final class LostInputs implements Feature {
    private final Queue<Conflict> waiting = new ArrayDeque<>();
    private World world;

    /** @param attempt returns false if no payment is pending */
    private record Conflict(String note, String excuse, BooleanSupplier attempt) {}

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!(world.coin() instanceof RegtestCoin coin)) {
            return;
        }

        Conflict theft = new Conflict(
                "a thief spends an input of a pending payment",
                "PAYMENT_INPUT_SPENT|FUNDS_SHORTFALL",
                coin::stealPendingInput);
        Conflict replacement = new Conflict(
                "somebody replaces a pending payment by hand", "PAYMENT_INPUT_SPENT", coin::replacePendingPayment);
        world.addFault("stolen-input", fault -> waiting.add(theft));
        world.addFault("replaced-payment", fault -> waiting.add(replacement));
        world.on(World.Hook.AFTER_MINING, this::conflict);
        new RestoredPayments(world, coin).install();
    }

    private void conflict() {
        Conflict next = waiting.peek();
        if (next != null && next.attempt.getAsBoolean()) {
            waiting.remove();
            world.note(next.note);
            world.excuses().allow(next.excuse, Excuses.AFTERMATH_STEPS);
            world.announceTip();
        }
    }
}
