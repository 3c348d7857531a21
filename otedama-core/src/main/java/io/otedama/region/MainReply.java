package io.otedama.region;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;

/** The main pool's reply to one message of a regional server. */
record MainReply(
        ServerMessage.Stamp message,
        long mainBoot,
        Progress progress,
        boolean isReserveSpent,
        SharedSettings settings,
        AccountNames.Update accounts) {
    /**
     * What the ledger has of the server's journal after that message.
     *
     * @param isBooked false if records before the message's range are missing
     * @param untilMillis the end of that range, if it is booked and no probe; otherwise 0
     * @param positions the last booked sequence of the runs that the message names, and of the latest ones
     * @param shares the booked shares of the sender's own run; negative if the loss of some was accepted
     */
    record Progress(boolean isBooked, long untilMillis, Map<Long, Long> positions, long shares) {}

    void write(StateWriter out) {
        message.write(out);
        out.putLong(mainBoot).putBoolean(progress.isBooked).putLong(progress.untilMillis);
        out.putAll(progress.positions, (run, position) -> out.putLong(run).putLong(position));
        out.putLong(progress.shares).putBoolean(isReserveSpent);
        settings.write(out);
        accounts.write(out);
    }

    static MainReply read(StateReader in) {
        return new MainReply(
                ServerMessage.Stamp.read(in),
                in.getLong(),
                new Progress(in.getBoolean(), in.getLong(), in.getMap(in::getLong, in::getLong), in.getLong()),
                in.getBoolean(),
                SharedSettings.read(in),
                AccountNames.Update.read(in));
    }
}
