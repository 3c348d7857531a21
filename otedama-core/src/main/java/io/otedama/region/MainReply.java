package io.otedama.region;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;

/**
 * The main pool's reply to one message of a regional server.
 *
 * @param mainMillis the main pool's time of sending; 0 from an earlier version
 */
record MainReply(
        ServerMessage.Stamp message,
        long mainBoot,
        Progress progress,
        boolean isReserveSpent,
        SharedSettings settings,
        AccountNames.Update accounts,
        long mainMillis) {
    /**
     * What the ledger has of the server's journal after that message.
     *
     * @param isBooked false if records before the message's range are missing
     * @param untilMillis the end of that range, if it is booked and no probe; otherwise 0
     * @param positions the last booked sequence of the runs that the message names, and of the latest ones
     * @param shares the booked shares of the sender's own run; negative if the loss of some was accepted
     */
    record Progress(boolean isBooked, long untilMillis, Map<Long, Long> positions, long shares) {}

    /**
     * Returns by how much the server's clock is at least ahead of the main pool's; negative if it is behind. With equal
     * clocks, the reply's time lies between the sending of the message and the reply's arrival, however long either took.
     */
    long clockOffsetAt(long receivedMillis) {
        long ahead = Math.min(message.sentMillis(), receivedMillis) - mainMillis;
        long behind = mainMillis - Math.max(message.sentMillis(), receivedMillis);
        return mainMillis == 0 ? 0 : Math.max(0, ahead) - Math.max(0, behind);
    }

    void write(StateWriter out) {
        message.write(out);
        out.putLong(mainBoot).putBoolean(progress.isBooked).putLong(progress.untilMillis);
        out.putAll(progress.positions, (run, position) -> out.putLong(run).putLong(position));
        out.putLong(progress.shares).putBoolean(isReserveSpent);
        settings.write(out);
        accounts.write(out);
        out.putLong(mainMillis);
    }

    static MainReply read(StateReader in) {
        return new MainReply(
                ServerMessage.Stamp.read(in),
                in.getLong(),
                new Progress(in.getBoolean(), in.getLong(), in.getMap(in::getLong, in::getLong), in.getLong()),
                in.getBoolean(),
                SharedSettings.read(in),
                AccountNames.Update.read(in),
                in.hasMore() ? in.getLong() : 0);
    }
}
