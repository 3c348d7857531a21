/**
 * Alerts customers through the operator's mail server or Telegram bot.
 *
 * <pre>
 *   customer --&gt; Subscriptions --&gt; ContactBook (contacts.json)
 *                     | code             | recipients
 *                     v                  v
 *                AlertSender  &lt;--   AlertQueue (alerts.json) &lt;-- CustomerAlerts &lt;-- journal records, worker events
 * </pre>
 *
 * <p>Only {@code contacts.json} has addresses. Everything else refers to a contact by its random ID, and no server's response is
 * logged, because it may quote the address.
 */
@NullMarked
package io.otedama.gateway.alert;

import org.jspecify.annotations.NullMarked;
