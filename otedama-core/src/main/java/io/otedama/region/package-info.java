/**
 * Regional servers and the main pool that books their shares.
 *
 * <p>In a regional server, {@code JournalExport} cuts the journal into batches, {@code MainPoolLink} sends them, and
 * {@code MainPoolCopy} keeps what the replies contain. In the main pool, {@code RegionIntake} receives the batches,
 * {@code BatchBooking} passes them to the share pipeline, and {@code ServerMonitor} derives each server's health.
 *
 * <p>A server sends a numbered message at least once a second, with the next range of its journal, which may be empty.
 * The main pool books a range only if it continues what is booked of that run, and a run only after the one before it.
 * It replies to each server's latest message with the booked positions, its settings and the account names that differ.
 * A server that learns of a gap exports again from the booked position. Nothing therefore depends on what the transport
 * stores, and a reply cannot be replayed, because it names the message that it answers.
 */
@NullMarked
package io.otedama.region;

import org.jspecify.annotations.NullMarked;
