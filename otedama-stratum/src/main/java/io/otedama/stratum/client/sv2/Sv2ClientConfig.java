package io.otedama.stratum.client.sv2;

import io.otedama.chain.Target;
import io.otedama.internal.Calls;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.link.MessageLink.Trust;
import io.otedama.stratum.v2.message.SetupFlags;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Settings of one client, with their defaults. {@link Sv2ClientBuilder} fills them in; each client has a copy that never changes. */
final class Sv2ClientConfig implements Cloneable {
    @Nullable
    SocketAddress localAddress;

    Trust trust = new Trust(true, null);
    String user = "";
    ChannelKind kind = ChannelKind.STANDARD;

    /** The minimum number of extranonce bytes that the miner requires on an extended channel. */
    int minExtranonceSize;

    float nominalHashRate = 1_000_000;
    Target maxTarget = Target.MAX;
    long setupFlags = SetupFlags.REQUIRES_STANDARD_JOBS;

    /** The version bits that the client rolls if the job allows it. */
    int versionMask = Sv2ClientBuilder.BIP320_MASK;

    Device device = Device.OTEDAMA;
    int maxFrameBytes = Sv2ClientBuilder.DEFAULT_FRAME_BYTES;
    int maxOutstanding = 256;
    ReconnectPolicy reconnect = ReconnectPolicy.DEFAULT;
    ClientTimeouts timeouts = Sv2ClientBuilder.TIMEOUTS;

    Sv2ClientConfig copy() {
        return Calls.withoutCheckedException(() -> (Sv2ClientConfig) clone(), "cannot happen: the class is Cloneable");
    }
}
