package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.ShareTail;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps every field of the most recent shares, in its state and in its weights, and fails if its share tail returns
 * different values.
 */
public final class TimeAndWorkerScheme implements PayoutScheme {
    public static final String NAME = "time-and-worker";

    /** Called by {@link java.util.ServiceLoader}. */
    public TimeAndWorkerScheme() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        long shares = parameters.whole("shares", 5, 1, 1_000);
        parameters.finish();
        return new Book(shares, context.openTail(), new ArrayList<>());
    }

    /** The fields of a share as the scheme received them. */
    public record ReceivedShare(long sequence, int account, String worker, long millis) {
        private static ReceivedShare of(CreditedShare share) {
            return new ReceivedShare(share.sequence(), share.account(), share.worker(), share.epochMillis());
        }
    }

    /** @param recentShares the most recent shares, oldest first */
    public record Book(long shares, ShareTail tail, List<ReceivedShare> recentShares) implements PayoutBook {
        @Override
        public void onShare(CreditedShare share) {
            if (share.account() == AccountTable.CHAIN) {
                assertThat(share.worker())
                        .as("worker of a share behind a change of scheme")
                        .isEmpty();
            }
            if (recentShares.isEmpty()) {
                tail.seek(share.sequence());
            }
            recentShares.add(ReceivedShare.of(share));
            if (recentShares.size() > shares) {
                assertThat(ReceivedShare.of(tail.next())).isEqualTo(recentShares.remove(0));
            }
        }

        @Override
        public BlockWeights weigh(int finder) {
            Map<Integer, BigInteger> weights = new TreeMap<>();
            recentShares.forEach(share -> weights.merge(
                    share.account,
                    BigInteger.valueOf(1 + Math.floorMod(share.millis + share.worker.hashCode(), 997)),
                    BigInteger::add));
            return recentShares.isEmpty() ? BlockWeights.single(finder) : BlockWeights.of(weights, BigInteger.ZERO);
        }

        @Override
        public long firstShare() {
            return recentShares.isEmpty() ? 0 : recentShares.get(0).sequence;
        }

        @Override
        public long retainFrom() {
            return recentShares.isEmpty() ? Long.MAX_VALUE : firstShare();
        }

        @Override
        public void write(StateWriter out) {
            out.putInt(recentShares.size());
            recentShares.forEach(share -> out.putLong(share.sequence)
                    .putInt(share.account)
                    .putText(share.worker)
                    .putLong(share.millis));
        }

        @Override
        public void read(StateReader in) {
            for (int i = in.getInt(); i > 0; i--) {
                recentShares.add(new ReceivedShare(in.getLong(), in.getInt(), in.getText(), in.getLong()));
            }
            if (!recentShares.isEmpty()) {
                tail.seek(firstShare());
            }
        }
    }
}
