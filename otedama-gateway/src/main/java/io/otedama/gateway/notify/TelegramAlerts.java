package io.otedama.gateway.notify;

import io.otedama.gateway.alert.Channel;
import io.otedama.spi.PoolClock;
import java.io.IOException;

/** Sends customers' alerts through the operator's bot, and pauses while the bot as a whole fails. Not thread-safe. */
final class TelegramAlerts implements Channel.Server {
    private final HttpDelivery bot;
    private final Letterhead letterhead;
    private final ServerPause pause;

    TelegramAlerts(NotifyTarget target, Letterhead letterhead, PoolClock clock) {
        this.bot = new HttpDelivery(target, clock);
        this.letterhead = letterhead;
        this.pause = new ServerPause(clock);
    }

    @Override
    public boolean admits(boolean isUrgent) {
        return pause.isOver(ServerPause.LONGEST);
    }

    @Override
    public void send(String address, String title, String text) throws IOException, InterruptedException {
        try {
            bot.sendToChat(address, title, letterhead.signed(text));
            pause.accepted();
        } catch (Channel.RejectedException e) {
            throw e;
        } catch (IOException e) {
            pause.refused();
            throw e;
        }
    }
}
