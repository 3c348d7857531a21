package io.otedama.watch.trial;

import io.otedama.spi.ClientClass;
import java.util.ArrayList;
import java.util.List;

/**
 * The properties of a share that change how its block is built, so that each combination needs a trial of its own.
 *
 * @param coinbaseSize the smallest firmware class that receives this coinbase
 * @param hasWideExtranonce whether the coinbase has the larger extranonce2 of a proxy
 * @param isCoinbaseOnly whether the block has no other transactions
 */
record TrialKind(ClientClass coinbaseSize, Channel channel, boolean hasWideExtranonce, boolean isCoinbaseOnly) {

    /** The coinbase-only job of a tip, which is tried without a share because it is replaced within seconds. */
    static final TrialKind COINBASE_ONLY_JOB = new TrialKind(ClientClass.STANDARD, Channel.NONE, false, true);

    private static final int CHANNELS = Channel.values().length;

    private static final List<TrialKind> ALL = all();

    /** How the share arrived. */
    enum Channel {
        V1("Stratum V1"),
        V2_STANDARD("a Stratum V2 standard channel"),
        V2_EXTENDED("a Stratum V2 extended channel"),
        NONE("");

        private final String label;

        Channel(String label) {
            this.label = label;
        }
    }

    private static List<TrialKind> all() {
        List<TrialKind> kinds = new ArrayList<>();
        for (ClientClass size : ClientClass.all()) {
            for (Channel channel : Channel.values()) {
                for (boolean isWide : List.of(false, true)) {
                    kinds.add(new TrialKind(size, channel, isWide, false));
                    kinds.add(new TrialKind(size, channel, isWide, true));
                }
            }
        }
        return List.copyOf(kinds);
    }

    /** Returns a shared instance, because the share path must not allocate. */
    @SuppressWarnings("EnumOrdinal") // The table is built from the same constants.
    static TrialKind of(ClientClass coinbaseSize, Channel channel, boolean hasWideExtranonce, boolean isCoinbaseOnly) {
        int sizeAndChannel = coinbaseSize.ordinal() * CHANNELS + channel.ordinal();
        return ALL.get(4 * sizeAndChannel + (hasWideExtranonce ? 2 : 0) + (isCoinbaseOnly ? 1 : 0));
    }

    /** Returns the origin of a block of this kind, for messages. */
    String describe() {
        return channel == Channel.NONE
                ? "the coinbase-only job"
                : "a share on " + channel.label + ", with a coinbase of up to " + coinbaseSize.maxCoinbaseBytes()
                        + " bytes" + (hasWideExtranonce ? " and a proxy's extranonce" : "");
    }
}
