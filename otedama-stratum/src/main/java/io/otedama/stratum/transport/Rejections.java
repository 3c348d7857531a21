package io.otedama.stratum.transport;

import io.otedama.security.RepeatLog;
import java.net.InetAddress;

/**
 * Logs why a peer was rejected. Most miners display only "connection failed", so the pool's log is where the operator
 * looks. Repetitions of one reason from one address are summarised once a minute. Thread-safe.
 */
public final class Rejections {
    private Rejections() {}

    /**
     * @param subject what was rejected, such as "a connection"
     * @param reason the cause and, where there is one, the remedy; may quote the peer
     */
    public static void log(RepeatLog log, String subject, InetAddress peer, String reason) {
        String line = "rejected " + subject + " from " + peer.getHostAddress() + ": " + RepeatLog.clean(reason);
        log.info(line, line);
    }
}
