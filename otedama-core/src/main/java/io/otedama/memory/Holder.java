package io.otedama.memory;

/** To whom a lease's bytes are charged. Guarded by the budget's lock. */
class Holder {
    long bytes;
}
