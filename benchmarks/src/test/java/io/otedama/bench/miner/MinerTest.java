package io.otedama.bench.miner;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.otedama.chain.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinerTest implements Miner.Listener {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final String EVERY_HASH = "-1";
    private static final String EVERY_SECOND_HASH = "0.0000000005";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Miner miner = new Miner(MinerSettings.plain("u", 7), 0, this);
    private final List<Long> accepted = new ArrayList<>();
    private final List<String> rejected = new ArrayList<>();
    private String closeReason = "";
    private int unsolicited;
    private long submitted;

    /** Uses a share's due time as its id. */
    @Override
    public void onReply(Miner source, Miner.Submit submit, int code, String message) {
        if (code == 0) {
            accepted.add(submit.dueNs);
        } else {
            rejected.add(code + " " + message);
        }
    }

    @Override
    public void onUnsolicitedReply() {
        unsolicited++;
    }

    @Override
    public void onClosed(Miner source, int unanswered, String reason) {
        closeReason = reason;
    }

    private void receive(String line) {
        channel.writeInbound(Unpooled.copiedBuffer(line.replace('\'', '"') + "\n", StandardCharsets.UTF_8));
    }

    /** Completes the handshake. The job arrives before the handshake responses, as with some servers. */
    private void handshake(String difficulty) {
        miner.attach(channel);
        receive("{'method':'mining.set_difficulty','params':[" + difficulty + "]}");
        receive("{'method':'mining.notify','params':['1','" + "00000001".repeat(8)
                + "','01','02',[],'20000000','1d00ffff','60000000',true]}");
        receive("{'id':2,'result':[[],'abcd',4],'error':null}");
        assertThat(miner.hasRoom()).isFalse();
        receive("{'id':'5','result':true}");
        assertThat(miner.previousBlock()).hasToString("00000001".repeat(8));
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(miner.hasRoom()).isTrue();
            miner.submit(ShareKind.GOOD, ++submitted, 0);
        }
    }

    @Test
    void searchedShareIsTimedFromDiscoveryAndSentImmediately() {
        handshake(EVERY_SECOND_HASH);
        long before = System.nanoTime() - MINUTE_NS;
        assertThat(miner.submit(ShareKind.GOOD, before, before).dueNs - before).isGreaterThanOrEqualTo(MINUTE_NS);
        assertThat(channel.outboundMessages()).hasSize(1);
    }

    @Test
    void shareThatNeedsNoSearchIsBatched() {
        handshake(EVERY_HASH);
        long before = System.nanoTime() - MINUTE_NS;
        assertThat(miner.submit(ShareKind.GOOD, before, before).dueNs).isEqualTo(before);
        assertThat(channel.outboundMessages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'result':null,'error':[21,'Job not found',null]          | 21 Job not found",
                "'result':true,'error':{'code':22,'message':'Again'}      | 22 Again",
                "'result':null,'error':[0,'No',null]                      | 20 No",
                "'result':false,'error':'Stale'                           | 21 Stale",
                "'result':false,'error':null,'reject-reason':'Above target' | 23 Above target",
                "'result':false,'reject-reason':'Duplicate'               | 22 Duplicate",
                "'result':false                                           | `20 `"
            })
    void rejectionInAnyFormatIsNotMistakenForPrecedingAcceptance(String rejection, String expected) {
        handshake(EVERY_HASH);
        submit(3);
        receive("{'id':16,'result':true,'error':null}");
        receive("{'id':17," + rejection + "}");
        receive("{'id':18,'result':true,'error':null}");
        receive("{'id':18,'result':true,'error':null}");
        assertThat(accepted).containsExactly(1L, 3L);
        assertThat(rejected).containsExactly(expected);
        assertThat(unsolicited).isOne();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'id':5,'result':false,'error':[24,'Who?',null]} | refused: mining.authorize: 24 Who?",
                "{'method':'mining.notify','params':['1']}        | not understood",
                "{'method':'mining.notify','params':['1','00']}   | not understood",
                "{'method':'client.reconnect','params':[]}        | the server asked to reconnect",
                "no JSON                                          | not understood"
            })
    void reportsWhyConnectionClosed(String line, String reason) {
        miner.attach(channel);
        receive(line);
        assertThat(closeReason).startsWith(reason);
    }

    @Test
    void acknowledgementCoversAllEarlierSharesNotRejected() {
        handshake(EVERY_HASH);
        submit(6);
        miner.onReply(2, 23, "");
        miner.onReply(6, 23, "");
        miner.onAcceptedThrough(3);
        assertThat(accepted).containsExactly(1L, 3L);
        miner.onAcceptedThrough(6);
        assertThat(accepted).containsExactly(1L, 3L, 4L, 5L);
    }

    @Test
    void responseIsReportedOnceAndOnlyForSubmittedShares() {
        handshake(EVERY_HASH);
        submit(3);
        List.of(2, 2, 0, 4).forEach(id -> miner.onReply(id, 23, ""));
        miner.onAcceptedThrough(0xffffffffL);
        miner.onAcceptedThrough(3);
        miner.onReply(1, 23, "");
        submit(1);
        miner.onAcceptedThrough(4);
        assertThat(accepted).containsExactly(1L, 3L, 4L);
        assertThat(rejected).hasSize(1);
        assertThat(unsolicited).isEqualTo(4);
    }

    @Test
    void rejectionsAloneFreePipelineSlots() {
        handshake(EVERY_HASH);
        for (int id = 1; id <= 100; id++) {
            submit(1);
            miner.onReply(id, 23, "");
        }
        submit(7);
        assertThat(miner.hasRoom()).isFalse();
    }

    @Test
    void everySubmitGetsOneResponseInAnyOrderOfRejections() {
        handshake(EVERY_HASH);
        long seed = SeededRandom.seedFor(MinerTest.class);
        SplittableRandom random = new SplittableRandom(seed);
        TreeSet<Long> pending = new TreeSet<>();
        for (int round = 0; round < 10_000; round++) {
            if (random.nextBoolean() && miner.hasRoom()) {
                submit(1);
                pending.add(submitted);
            } else if (random.nextInt(3) == 0 && !pending.isEmpty()) {
                long last = random.nextLong(pending.first(), pending.last() + 1);
                accepted.clear();
                miner.onAcceptedThrough(last);
                assertThat(accepted).as("seed %d", seed).containsExactlyElementsOf(pending.headSet(last, true));
                pending.headSet(last, true).clear();
            } else if (!pending.isEmpty()) {
                miner.onReply(random.nextBoolean() ? pending.pollFirst() : pending.pollLast(), 23, "");
            }
        }
        assertThat(unsolicited).as("seed %d", seed).isZero();
    }
}
