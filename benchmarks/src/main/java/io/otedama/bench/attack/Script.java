package io.otedama.bench.attack;

import java.util.function.IntFunction;

/** An attacker that sends one message after the other, whatever comes back. */
final class Script implements Attacker {
    private final AttackWire wire;
    private final String greeting;
    private final int perTurn;
    private final long everyMillis;
    private final IntFunction<String> messages;
    private int sent;

    /**
     * @param greeting said once, when the connection stands; may be empty
     * @param perTurn messages of one turn, as far as the budget allows them
     * @param everyMillis the least from one message to the next
     * @param messages by their number, from 0 on; empty: it is silent from now on
     */
    Script(AttackWire wire, String greeting, int perTurn, long everyMillis, IntFunction<String> messages) {
        this.wire = wire;
        this.greeting = greeting;
        this.perTurn = perTurn;
        this.everyMillis = everyMillis;
        this.messages = messages;
    }

    @Override
    public void onOpen() {
        if (!greeting.isEmpty()) {
            wire.send(greeting);
        }
    }

    @Override
    public void onTurn() {
        for (int i = 0; i < perTurn && wire.millis() >= sent * everyMillis; i++) {
            String next = messages.apply(sent);
            if (next.isEmpty() || !wire.send(next)) {
                return;
            }
            sent++;
        }
    }
}
