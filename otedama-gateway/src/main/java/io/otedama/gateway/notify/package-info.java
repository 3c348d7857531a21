/**
 * Sends notifications about blocks, payments, alarms, health issues and offline workers to webhooks, chat services and
 * e-mail.
 *
 * <h2>Implementation</h2>
 *
 * <pre>
 *   journal ---------- JournalNotifications --+
 *   health, workers -- PoolNotifications -----+--&gt; Outbox --Digest--&gt; one Delivery per target --&gt; its server
 *                                                  notify.json: undelivered notifications and the journal position
 * </pre>
 *
 * <p>{@code WorkerReports} decides what the operator and customers are told about workers. Their mail meets again in a
 * {@code MailAccount}, which has the connection and the provider's limits.
 *
 * <p>{@code Notifier} runs alongside a pool. On a cluster node that is not the leader, {@code FollowerNotifier} runs
 * instead and uses the same {@code notify.json}. This way the operator is notified when the cluster loses its leader,
 * and no block is reported twice.
 */
@NullMarked
package io.otedama.gateway.notify;

import org.jspecify.annotations.NullMarked;
