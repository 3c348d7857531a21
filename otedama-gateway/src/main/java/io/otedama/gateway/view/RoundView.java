package io.otedama.gateway.view;

import io.otedama.ledger.BlockBook;
import io.otedama.spi.StoredRound;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A round: the shares between two of the pool's blocks. Work is a decimal string of expected hashes.
 *
 * @param networkWork the expected work per block; 0 if unknown
 */
public record RoundView(
        @Nullable String block,
        @Nullable Integer height,
        long startedAt,
        @Nullable Long endedAt,
        long shares,
        String work,
        String networkWork,
        @Nullable Double effortPercent) {
    /** Builds the view. The height is null for the current round, and if the round's block is not in the snapshot. */
    public static RoundView of(StoredRound round, PoolPicture picture) {
        return new RoundView(
                round.block() == null ? null : round.block().toString(),
                picture.block(round.block()).map(BlockBook.Entry::height).orElse(null),
                round.startMillis(),
                round.block() == null ? null : round.endMillis(),
                round.shares(),
                round.work().toString(),
                round.networkWork().toString(),
                effort(round));
    }

    /** Returns the round's effort in percent, with two decimal places; null if the network difficulty is unknown. */
    static @Nullable Double effort(StoredRound round) {
        long ppm = round.luckPpm();
        return round.networkWork().toBigInteger().signum() == 0 ? null : Math.round(ppm / 100.0) / 100.0;
    }

    /** Luck over the last completed rounds: blocks found relative to blocks expected. Above 100% is lucky. */
    public record LuckView(List<PoolView.Luck> items) {
        /** The numbers of rounds over which luck is computed. */
        public static final List<Integer> ROUNDS = List.of(1, 8, 32, 128);

        /** The number of rounds to load: the most that luck is computed over, plus the current round. */
        public static final int ROUNDS_NEEDED = 129;

        /**
         * Computes the luck for each of {@link #ROUNDS} that has enough completed rounds.
         *
         * @param rounds newest first; the current round is ignored
         */
        public static LuckView of(List<StoredRound> rounds) {
            List<StoredRound> completed = completedRounds(rounds);
            return new LuckView(ROUNDS.stream()
                    .filter(count -> count <= completed.size())
                    .map(count -> luckOver(completed.subList(0, count)))
                    .toList());
        }

        /** Returns the luck over all completed rounds, up to the largest of {@link #ROUNDS}. */
        public static PoolView.Luck longest(List<StoredRound> rounds) {
            List<StoredRound> completed = completedRounds(rounds);
            return completed.isEmpty() ? PoolView.Luck.NONE : luckOver(completed);
        }

        private static List<StoredRound> completedRounds(List<StoredRound> rounds) {
            return rounds.stream()
                    .filter(round -> round.block() != null && round.luckPpm() > 0)
                    .limit(ROUNDS.get(ROUNDS.size() - 1))
                    .toList();
        }

        private static PoolView.Luck luckOver(List<StoredRound> rounds) {
            double efforts = rounds.stream()
                    .mapToDouble(round -> round.luckPpm() / 1_000_000.0)
                    .sum();
            return new PoolView.Luck(rounds.size(), DifficultyExplanation.percent(rounds.size(), efforts));
        }
    }
}
