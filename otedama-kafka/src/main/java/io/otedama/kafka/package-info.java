/**
 * The Apache Kafka transport between regional servers and their main pool. Start at {@link
 * io.otedama.kafka.KafkaTransport}.
 *
 * <pre>
 * send ----------> TopicWriter --> PREFIX.shares or PREFIX.replies
 * poll &lt;- Inbox &lt;- TopicReader &lt;-- the other topic
 * </pre>
 *
 * <p>An endpoint recovers from every failure in the same way: it closes its Kafka clients and creates new ones. That
 * may lose or repeat messages, which the pool's protocol tolerates.
 */
@NullMarked
package io.otedama.kafka;

import org.jspecify.annotations.NullMarked;
