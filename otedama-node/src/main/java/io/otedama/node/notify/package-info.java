/**
 * Block notifications from daemons, by ZMQ and long polling. A notifier only signals that the tip may have changed; the
 * receiver then fetches the template. Depends only on {@code rpc}.
 *
 * <pre>
 *   node --zmqpubhashblock--> ZmqBlockSubscriber (a ZmqFeed for each address) ---+
 *                                                                                +--> TipListener.onTipHint(TipHint)
 *   node --long poll--------> LongPoll (LongPollTarget) -------------------------+
 * </pre>
 */
@NullMarked
package io.otedama.node.notify;

import org.jspecify.annotations.NullMarked;
