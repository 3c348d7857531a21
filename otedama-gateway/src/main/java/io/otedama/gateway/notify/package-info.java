/**
 * News of a pool for people who do not look: blocks, payments, alarms.
 *
 * <pre>
 *   journal --JournalNews--+
 *   health, workers -------+--PoolNews--&gt; Outbox --Digest--&gt; Delivery, one for each target --&gt; its server
 *                                           notify.json: what nobody has got yet, and how far the journal was read
 * </pre>
 *
 * <p>{@code Notifier} runs beside a pool, from its start on. On a machine of a group that does not lead, {@code FollowerNotifier} takes
 * its place and its file, so that a group without a leader is told of, and no block twice.
 */
@NullMarked
package io.otedama.gateway.notify;

import org.jspecify.annotations.NullMarked;
