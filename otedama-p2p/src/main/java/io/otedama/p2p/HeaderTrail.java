package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.LinkMessage.Tip;
import java.io.ByteArrayOutputStream;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Headers of our nodes' chain, from the tip back as far as members need them. One thread. */
final class HeaderTrail {
    /** Behind the tip, unless a member needs more. */
    static final int USUAL = 32;

    /** A node that is busy is asked again, so often for one tip. */
    private static final int MAX_FAILURES = 10;

    private final FetchContext with;

    private final Runnable whole;
    private final TreeMap<Integer, byte[]> headers = new TreeMap<>();
    private final TreeMap<Integer, Hash256> blocks = new TreeMap<>();
    private @Nullable Tip tip;
    private int needed = Integer.MAX_VALUE;
    private boolean asks;
    private int failures;
    private boolean failed;

    /**
     * @param whole told when there is no gap any more
     */
    HeaderTrail(FetchContext with, Runnable whole) {
        this.with = with;

        this.whole = whole;
    }

    void onTip(Tip now) {
        if (tip != null) {
            needed = Math.min(needed, tip.height()); // members know what was shown to them
        }
        tip = now;
        failures = 0;
        keep(lowest(now, 0), now.height());
        fill();
    }

    private void keep(int lowest, int highest) {
        headers.headMap(lowest).clear();
        blocks.headMap(lowest).clear();
        headers.tailMap(highest, false).clear();
        blocks.tailMap(highest, false).clear();
    }

    /** Now and then: asks again for what a node has not given. */
    void tick() {
        if (failed && failures < MAX_FAILURES) {
            failed = false;
            fill();
        }
    }

    /** A member knows no block above this. */
    void need(int height) {
        if (height < needed) {
            needed = height;
            fill();
        }
    }

    private static int lowest(Tip tip, int wish) {
        return Math.max(0, Math.max(tip.height() - GossipMessage.MAX_HEADERS + 1, wish));
    }

    private void fill() {
        Tip from = tip;
        if (asks || from == null) {
            return;
        }
        Hash256 expected = from.hash();
        int end = lowest(from, Math.min(needed, from.height() - USUAL + 1));
        int height = from.height();
        byte[] header = headers.get(height);
        while (header != null && has(height, expected)) {
            expected = BlockHeader.parse(header, 0).previousBlock();
            header = headers.get(--height);
        }
        if (height >= end) {
            ask(height, expected);
        } else {
            keep(height + 1, from.height()); // what is below a gap, or of another branch, leads nowhere
            whole.run();
        }
    }

    private void ask(int height, Hash256 hash) {
        asks = true;
        with.header(hash, header -> {
            asks = false;
            if (header.length > 0) {
                headers.put(height, header);
                blocks.put(height, hash);
                fill();
            } else {
                failed = true;
                failures++;
            }
        });
    }

    boolean has(int height, Hash256 block) {
        return Objects.equals(block, blocks.get(height));
    }

    /** By height. */
    SortedMap<Integer, Hash256> blocks() {
        return blocks;
    }

    /** One behind the other, from a height up to the tip. */
    byte[] from(int height) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        headers.tailMap(height, true).values().forEach(out::writeBytes);
        return out.toByteArray();
    }
}
