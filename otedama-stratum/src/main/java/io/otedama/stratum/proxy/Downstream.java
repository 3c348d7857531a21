package io.otedama.stratum.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.timeout.IdleStateEvent;
import io.otedama.chain.Difficulty;
import io.otedama.security.MinerPassword;
import io.otedama.security.StrikeCounter;
import io.otedama.security.StrikeVerdict;
import io.otedama.session.PasswordOptions;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.transport.ConnectionTimes;
import io.otedama.stratum.transport.LineDecoder;
import io.otedama.stratum.transport.LineSink;
import io.otedama.stratum.transport.Rejections;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.v1.NotifyEncoder;
import io.otedama.stratum.v1.V1Replies;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The proxy's connection to one Stratum V1 miner, linked to that miner's upstream channel. Confined to the
 * connection's event loop.
 */
@SuppressWarnings("removal")
final class Downstream extends ChannelInboundHandlerAdapter implements LineSink {
    /**
     * The limit on bytes queued for a miner that is not reading. It must hold the responses to one whole read, which
     * are all written before the first flush.
     */
    private static final WriteBufferWaterMark MAX_UNSENT = new WriteBufferWaterMark(1 << 19, 1 << 20);

    private static final int MAX_USER_CHARS = 255;

    private final Channel channel;
    private final ProxyContext terms;
    private final DownstreamShares shares;
    private final StrikeCounter strikes;

    private final LineDecoder decoder;
    private final ConnectionTimes times;
    private MinerProfile machine = MinerProfile.UNKNOWN;
    private @Nullable Uplink uplink;
    private @Nullable DownstreamRequest authorizing;
    private @Nullable Difficulty told;
    private @Nullable ProxyJob last;
    private String remark = "";
    private boolean subscribed;
    private boolean authorized;
    private long jobs;

    private boolean hasPlace;

    Downstream(Channel channel, ProxyContext terms) {
        StratumLimits limits = terms.limits();
        this.channel = channel;
        this.terms = terms;
        this.strikes = PeerGuard.newStrikeCounter(limits, System.nanoTime());
        this.decoder = new LineDecoder(
                limits.maxLineBytes(), limits.maxPendingInboundBytes(), new byte[limits.maxLineBytes()]);
        this.times = new ConnectionTimes(limits, System.nanoTime());
        this.shares = new DownstreamShares(terms, channel.eventLoop());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel.config().setWriteBufferWaterMark(MAX_UNSENT);
        terms.tally().machines.incrementAndGet();
    }

    /** Checks the timeouts. Called once a second. */
    void tick() {
        boolean waits = authorized || authorizing != null; // A slow miner may send nothing for hours.
        if (times.late(System.nanoTime(), waits, waits, decoder.pendingBytes() > 0) != ConnectionTimes.Late.NO) {
            logRejection("a connection", "timed out; the proxy serves Stratum V1 without TLS");
            end();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        terms.tally().machines.decrementAndGet();
        if (hasPlace) {
            terms.tally().places.release();
        }
        decoder.release();
        shares.send();
        if (uplink != null) {
            uplink.closeWhenAnswered();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        // Miners leave a pool that sends nothing. Without an open channel they should, so that they fail over to their
        // next pool.
        if (event instanceof IdleStateEvent
                && told != null
                && last != null
                && uplink != null
                && uplink.isOpen(last.line())) {
            write(NotifyEncoder.difficulty(told));
            ctx.flush();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        end();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (!channel.isWritable()) {
            ctx.flush();
            if (!channel.isWritable()) {
                end(); // The miner is not reading.
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved handles the close.
    private void end() {
        channel.close();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
    private void write(byte[] line) {
        if (line.length > 0) {
            channel.write(channel.alloc().buffer(line.length).writeBytes(line));
        }
    }

    private void reply(DownstreamRequest request, byte[] reply) {
        write(request.answer(reply));
    }

    // ---- requests

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        times.onBytes(System.nanoTime());
        if (decoder.feed((ByteBuf) message, this) != LineDecoder.Outcome.OK) {
            end();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.flush();
    }

    @Override
    public boolean isReady() {
        return true; // The miners belong to the operator, so there is no rate limit.
    }

    @Override
    public void onLine(byte[] line, int length) {
        times.onMessage();
        DownstreamRequest request = DownstreamRequest.parse(line, length);
        if (request == null) {
            logRejection("a request", "not Stratum V1; use stratum+tcp:// in the miner");
            if (strikes.strike(System.nanoTime()) == StrikeVerdict.CLOSE) {
                end();
            }
            return;
        }
        switch (request.method()) {
            case "mining.configure" -> reply(request, V1Replies.result(shares.configure(request)));
            case "mining.subscribe" -> subscribe(request);
            case "mining.authorize" -> authorize(request);
            case "mining.submit" -> write(shares.submit(request, uplink));
            case "mining.ping" -> reply(request, V1Replies.PONG);
            case "mining.suggest_difficulty" -> suggest(request);
            case "mining.extranonce.subscribe" -> reply(request, V1Replies.TRUE);
            default -> reply(request, V1Replies.NO_SUCH_METHOD);
        }
    }

    private void suggest(DownstreamRequest request) {
        machine = machine.suggesting(request.text(0));
        if (uplink != null) {
            uplink.update(machine);
        }
        reply(request, V1Replies.TRUE);
    }

    private void subscribe(DownstreamRequest request) {
        subscribed = true;
        machine = machine.named(request.text(0));
        reply(request, V1Replies.subscribed("00".repeat(ProxyJob.EXTRANONCE1_BYTES), ProxyJob.EXTRANONCE2_BYTES));
        sendLast();
    }

    /**
     * Handles {@code mining.authorize}. The first user owns the upstream channel and gets its response once the channel
     * is open. Later users of the same account mine under the first user's name.
     */
    private void authorize(DownstreamRequest request) {
        String user = MinerProfile.userIdentity(request.text(0), request.text(1));
        Uplink known = uplink;
        if (user.isEmpty() || user.length() > MAX_USER_CHARS || !user.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            refuse(request, "user name must be 1 to 255 printable ASCII characters");
        } else if (known != null && !known.minesFor(user)) {
            refuse(
                    request,
                    "this connection already mines for " + known.account() + ": open another connection for "
                            + request.text(0));
        } else if (authorized) {
            reply(request, V1Replies.TRUE);
        } else if (!takesPlace()) {
            refuse(
                    request,
                    "the proxy has reached its limit of " + terms.config().maxMachines() + " miners");
        } else {
            answerLogin(V1Replies.other("asked again"));
            authorizing = request;
            if (known == null) {
                PasswordOptions wishes = PasswordOptions.parse(request.text(0), request.text(1));
                machine = machine.wishing(wishes);
                Uplink made = new Uplink(terms, user, this);
                uplink = made;
                remark = MinerProfile.unclear(wishes, request.text(1), said -> made.tell(said, said));
                made.start(machine);
            }
        }
    }

    private void logRejection(String what, String reason) {
        if (channel.remoteAddress() instanceof InetSocketAddress peer) {
            Rejections.log(terms.log(), what, peer.getAddress(), reason);
        }
    }

    private void refuse(DownstreamRequest login, String why) {
        logRejection("a login", MinerPassword.hideIn(why)); // The reason may quote the user name.
        reply(login, V1Replies.error(V1Replies.UNAUTHORIZED, why));
    }

    private boolean takesPlace() {
        hasPlace = hasPlace || terms.tally().places.tryAcquire();
        return hasPlace;
    }

    // ---- uplink callbacks, from any event loop, one at a time

    void opened() {
        onLoop(() -> {
            authorized = true;
            answerLogin(V1Replies.TRUE);
        });
    }

    /** Called when every pool has rejected this user. */
    void refused(String why) {
        onLoop(() -> {
            answerLogin(V1Replies.error(V1Replies.UNAUTHORIZED, why));
            if (authorized) { // Otherwise the miner would keep mining a job that no pool accepts.
                write(NotifyEncoder.message(why));
                channel.flush();
                end();
            }
        });
    }

    private void answerLogin(byte[] words) {
        if (authorizing != null) {
            reply(authorizing, words);
            authorizing = null;
        }
    }

    /**
     * Sends a new upstream job to the miner.
     *
     * @param line the ID of the upstream connection that delivered the job; never reused
     */
    void job(Sv2Job job, long line) {
        onLoop(() -> {
            ProxyJob before = last;
            boolean newBlock = before == null
                    || before.line() != line
                    || !before.upstream().previousBlock().equals(job.previousBlock());
            last = shares.add(++jobs, job, line, machine, newBlock);
            sendLast();
        });
    }

    private void sendLast() {
        ProxyJob job = last;
        if (job == null || !subscribed) {
            return;
        }
        Integer mask = shares.newMask(job);
        if (mask != null) {
            write(NotifyEncoder.versionMask(mask));
        }
        if (told == null || !job.told().difficulty().equals(told)) {
            told = job.told().difficulty();
            write(NotifyEncoder.difficulty(job.told().difficulty()));
        }
        write(job.notification());
        if (!remark.isEmpty()) {
            write(NotifyEncoder.message(remark));
            remark = "";
        }
    }

    private void onLoop(Runnable task) {
        channel.eventLoop().execute(() -> {
            task.run();
            channel.flush();
        });
    }
}
