package io.otedama.stratum.client.sv2;

import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.Redirect;
import org.jspecify.annotations.Nullable;

/**
 * Observes an {@link Sv2Client}. All calls come from the client's event loop, one at a time, and must not block; what a
 * listener throws is logged and otherwise ignored.
 *
 * <pre>
 *   onOpened (any other event)* onDisconnected                   per connection
 *   onDisconnected                                               per attempt that opened no channel
 *   onStopped                                                    once, last
 * </pre>
 */
public interface Sv2Listener {
    /** The server has opened the channel. */
    default void onOpened(Sv2Channel channel) {}

    /** New work, active at once. Future jobs are kept back until they are active. */
    default void onJob(Sv2Job job) {}

    /**
     * SetNewPrevHash has invalidated all earlier jobs, even if it names the same previous block. {@link #onJob} follows
     * with the job that it activates.
     */
    default void onJobsInvalidated() {}

    /** The channel's target, extranonce prefix or group has changed, with effect for later jobs. */
    default void onChannel(Sv2Channel channel) {}

    /** The server rejected {@link Sv2Client#updateChannel}. */
    default void onUpdateRefused(String errorCode) {}

    /** The server sent something that is not understood; onDisconnected follows. */
    default void onError(ProtocolException error) {}

    /**
     * A connection ended, or an attempt failed.
     *
     * @param detail for a log
     */
    default void onDisconnected(DisconnectReason reason, String detail) {}

    /**
     * A connection ended, possibly with a redirect. The client calls this method, which by default calls the other
     * overload.
     *
     * @param redirect where the server wants the client to go; null when it has not said so
     */
    default void onDisconnected(DisconnectReason reason, String detail, @Nullable Redirect redirect) {
        onDisconnected(reason, detail);
    }

    /** The client was closed or has given up; it will not connect again. */
    default void onStopped() {}
}
