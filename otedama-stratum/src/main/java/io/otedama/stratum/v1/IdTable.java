package io.otedama.stratum.v1;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayList;

/**
 * Maps JSON-RPC request ids to the 64-bit tokens that travel with a share, and back. An integer id is its own token;
 * any other is stored here until the response is sent. Bounded, and confined to the event loop. Allocates only on the
 * first use of a slot.
 *
 * <pre>
 *   token  Long.MIN_VALUE        no id: no response
 *          Long.MIN_VALUE + 1+i  slot i
 *          everything else       the id itself (at most 18 digits, so the ranges cannot overlap)
 * </pre>
 */
final class IdTable {
    static final long NO_ID = Long.MIN_VALUE;
    private static final long FIRST_SLOT = NO_ID + 1;
    private static final int SLOT_BYTES = 56;

    private static final class Slot {
        private byte[] id = {};
        private int length;
    }

    private final int maxSlots;
    private final List<Slot> slots = new ArrayList<>();
    private final IntArrayList free = new IntArrayList();
    private int heldBytes;

    /** @param maxSlots the maximum number of ids stored at once */
    IdTable(int maxSlots) {
        this.maxSlots = maxSlots;
    }

    boolean isFull() {
        return slots.size() - free.size() >= maxSlots;
    }

    /** Returns the memory of the slots, which are kept for reuse. */
    int heldBytes() {
        return heldBytes;
    }

    /** Returns the token for an id. Call {@link #release} once the response has been written. */
    long token(RequestId id, byte[] line) {
        return id.opaque ? store(line, id.from, id.to) : id.value;
    }

    /**
     * Writes the id of a token as JSON.
     *
     * @return the position after it
     */
    int write(long token, byte[] target, int offset) {
        if (!isStored(token)) {
            return Ascii.writeDecimal(token, target, offset);
        }
        Slot slot = slots.get((int) (token - FIRST_SLOT));
        System.arraycopy(slot.id, 0, target, offset, slot.length);
        return offset + slot.length;
    }

    void release(long token) {
        if (isStored(token)) {
            free.addInt((int) (token - FIRST_SLOT));
        }
    }

    private boolean isStored(long token) {
        return token >= FIRST_SLOT && token < FIRST_SLOT + slots.size();
    }

    private long store(byte[] line, int from, int to) {
        if (isFull()) {
            throw new IllegalStateException("id table is full");
        }
        if (free.isEmpty()) {
            free.addInt(slots.size());
            slots.add(new Slot());
            heldBytes += SLOT_BYTES;
        }
        int index = free.popInt();
        Slot slot = slots.get(index);
        slot.length = to - from;
        if (slot.id.length < slot.length) {
            heldBytes += slot.length - slot.id.length;
            slot.id = new byte[slot.length];
        }
        System.arraycopy(line, from, slot.id, 0, slot.length);
        return FIRST_SLOT + index;
    }
}
