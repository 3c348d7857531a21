/**
 * Alerts customers through the operator's mail server or Telegram bot.
 *
 * <pre>
 *   customer --&gt; Subscriptions --&gt; ContactBook (contacts.json)
 *                     | code             | recipients
 *                     v                  v
 *                AlertSender  &lt;--   AlertQueue (alerts.json) &lt;-- CustomerAlerts &lt;-- journal records, worker changes
 * </pre>
 *
 * <p>Only {@code contacts.json} has addresses. Everything else refers to a contact by its random ID, and addresses are removed from
 * a server's response before it is shown.
 */
@NullMarked
package io.otedama.gateway.alert;

import org.jspecify.annotations.NullMarked;
