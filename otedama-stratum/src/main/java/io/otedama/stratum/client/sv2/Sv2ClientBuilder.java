package io.otedama.stratum.client.sv2;

import io.netty.channel.EventLoopGroup;
import io.otedama.chain.Target;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Libraries;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.ListenerFan;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.link.MessageLink.Trust;
import io.otedama.stratum.transport.ClientChecks;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Configures and builds an {@link Sv2Client}. It requires the server, the user, and one of {@link #authority}, {@link
 * #anyAuthority} and {@link #plaintext}. Reusable, but not thread-safe.
 */
public final class Sv2ClientBuilder {
    /** Bits that may be rolled at most (BIP 323). */
    public static final int BIP323_MASK = 0x1fffffe0;

    /** Bits that every server lets a miner roll (BIP 320), a part of {@link #BIP323_MASK}. */
    public static final int BIP320_MASK = 0x1fffe000;

    /** Answers to submits are waited for long: servers acknowledge several at once, some only when enough have come. */
    public static final ClientTimeouts TIMEOUTS = ClientTimeouts.DEFAULT.withReply(Duration.ofMinutes(10));

    /** Longest payload that is taken from a server unless something else is asked for. */
    public static final int DEFAULT_FRAME_BYTES = 1 << 20;

    private static final int MIN_FRAME_BYTES = 1_024;

    private final Sv2ClientConfig config = new Sv2ClientConfig();
    private @Nullable InetSocketAddress server;
    private @Nullable EventLoopGroup group;
    private boolean trustDecided;
    private final List<Sv2Listener> listeners = new ArrayList<>();

    Sv2ClientBuilder() {}

    /** The name is resolved at every attempt to connect. */
    public Sv2ClientBuilder server(String host, int port) {
        return server(InetSocketAddress.createUnresolved(host, port));
    }

    public Sv2ClientBuilder server(InetSocketAddress address) {
        server = address;
        return this;
    }

    /** Source address of the connection; port 0 lets the system choose. Default: the system chooses both. */
    public Sv2ClientBuilder localAddress(InetSocketAddress address) {
        config.localAddress = address;
        return this;
    }

    /** A group to share, with NIO handlers; the client never shuts it down. Default: a thread of its own. */
    public Sv2ClientBuilder group(EventLoopGroup shared) {
        group = shared;
        return this;
    }

    /** Encrypts, and demands a certificate by this authority: at every connection, wherever a server sends the client. */
    public Sv2ClientBuilder authority(AuthorityKey key) {
        return trust(new Trust(true, key));
    }

    /**
     * Encrypts, and believes every server: whoever sits in between can pretend to be it. For tests, and where no key is
     * known.
     */
    public Sv2ClientBuilder anyAuthority() {
        return trust(new Trust(true, null));
    }

    /** Does not encrypt. Servers take that from their own machine or network only. */
    public Sv2ClientBuilder plaintext() {
        return trust(new Trust(false, null));
    }

    private Sv2ClientBuilder trust(Trust decided) {
        config.trust = decided;
        trustDecided = true;
        return this;
    }

    /** A listener that hears everything from the start on. */
    public Sv2ClientBuilder listener(Sv2Listener listener) {
        listeners.add(listener);
        return this;
    }

    /** Who is paid: an account, or an address and a worker's name. */
    public Sv2ClientBuilder user(String identity) {
        config.user = identity;
        return this;
    }

    /** A standard channel with jobs of its own, the default. */
    public Sv2ClientBuilder standard() {
        config.kind = ChannelKind.STANDARD;
        config.minExtranonceSize = 0;
        config.setupFlags = SetupFlags.REQUIRES_STANDARD_JOBS;
        return this;
    }

    /** An extended channel that leaves at least so many bytes of the extranonce to the miner. */
    public Sv2ClientBuilder extended(int minBytes) {
        config.kind = ChannelKind.EXTENDED;
        config.minExtranonceSize = minBytes;
        config.setupFlags = 0;
        return this;
    }

    /** An extended channel on which the miner selects the work himself: see {@link Sv2Client#setCustomJob}. */
    public Sv2ClientBuilder workSelection(int minBytes) {
        extended(minBytes);
        config.setupFlags = SetupFlags.REQUIRES_WORK_SELECTION;
        return this;
    }

    /** Other flags of SetupConnection than those that follow from the kind of channel; call it behind that. */
    public Sv2ClientBuilder setupFlags(long flags) {
        config.setupFlags = flags;
        return this;
    }

    /** Hashes per second that the server may expect; decides on the first target. Default a million. */
    public Sv2ClientBuilder nominalHashRate(float hashesPerSecond) {
        config.nominalHashRate = hashesPerSecond;
        return this;
    }

    /** Easiest target that the client can work with. Default: any. */
    public Sv2ClientBuilder maxTarget(Target target) {
        config.maxTarget = target;
        return this;
    }

    /** Bits of the version to roll where the job allows it, within {@link #BIP323_MASK}. Default {@link #BIP320_MASK}. */
    public Sv2ClientBuilder versionMask(int mask) {
        config.versionMask = mask;
        return this;
    }

    public Sv2ClientBuilder device(Device value) {
        config.device = value;
        return this;
    }

    /** Longest payload accepted from the server, in bytes. Default {@link #DEFAULT_FRAME_BYTES}. */
    public Sv2ClientBuilder maxFrameBytes(int bytes) {
        config.maxFrameBytes = bytes;
        return this;
    }

    /** Submits without answer at any moment: a power of two, more than a server acknowledges at once. Default 256. */
    public Sv2ClientBuilder maxOutstanding(int submits) {
        config.maxOutstanding = submits;
        return this;
    }

    public Sv2ClientBuilder reconnect(ReconnectPolicy policy) {
        config.reconnect = policy;
        return this;
    }

    /** Default {@link #TIMEOUTS}. */
    public Sv2ClientBuilder timeouts(ClientTimeouts limits) {
        config.timeouts = limits;
        return this;
    }

    /**
     * @throws ConfigurationException with every mistake found; nothing has been started then
     */
    public Sv2Client build() {
        if (config.trust.encrypted()) {
            Libraries.requireNoise(Sv2ClientBuilder.class);
        }
        check();
        Sv2Client client = new Sv2Client(config.copy(), Objects.requireNonNull(server), group);
        listeners.forEach(client::addListener);
        return client;
    }

    private void check() {
        ClientChecks.of(server, group)
                .range("listeners", listeners.size(), 0, ListenerFan.MAX_LISTENERS)
                .require(
                        trustDecided,
                        "authority",
                        "is missing",
                        "Set the pool's authority key, or call anyAuthority() or plaintext().")
                .require(
                        !config.user.isEmpty() && Device.isSendable(config.user),
                        "user",
                        "is empty, too long or has control characters",
                        "Use 1 to 255 bytes.")
                .require(
                        ChannelRequest.isHashRate(config.nominalHashRate),
                        "nominalHashRate",
                        "is " + config.nominalHashRate,
                        "Use > 0.")
                .range("minExtranonceSize", config.minExtranonceSize, 0, ExtranonceSpace.MAX_BYTES)
                .range("setupFlags", config.setupFlags, 0, 0xffff_ffffL)
                .range("maxFrameBytes", config.maxFrameBytes, MIN_FRAME_BYTES, FrameHeader.MAX_PAYLOAD_BYTES)
                .powerOfTwo("maxOutstanding", config.maxOutstanding, 1, ClientChecks.MAX_OUTSTANDING)
                .require(
                        (config.versionMask & ~BIP323_MASK) == 0,
                        "versionMask",
                        "has bits beyond 1fffffe0",
                        "Use a subset of that mask.")
                .throwIfAny();
    }
}
