package com.example.hosting;

import io.otedama.event.PoolEvent;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** Stores the pool's events as notices for customers. {@link NoticeMailer} sends them, off the pool's event thread. */
@Service
class Notices {
    private final JdbcClient database;

    Notices(JdbcClient database) {
        this.database = database;
    }

    @EventListener
    void onOffline(PoolEvent.WorkerSilent event) {
        add(event, event.worker() + " is offline. Its last share was at " + time(event.lastShareMillis()) + ".");
    }

    @EventListener
    void onOnline(PoolEvent.WorkerResumed event) {
        add(event, event.worker() + " is mining again since " + time(event.epochMillis()) + ".");
    }

    @EventListener
    void onAddressChanged(PoolEvent.PayoutAddressChanged event) {
        add(
                event,
                "Your payout address is now " + String.join(", ", event.addresses()) + ". Payouts resume at "
                        + time(event.effectiveMillis()) + ". If you did not change it, contact us before then.");
    }

    /** Returns a customer's last 100 notices, newest first. */
    List<String> latest(String customer) {
        return database.sql("SELECT text FROM notices WHERE customer = ? ORDER BY id DESC LIMIT 100")
                .param(customer)
                .query(String.class)
                .list();
    }

    private void add(PoolEvent.AccountEvent event, String text) {
        database.sql("INSERT INTO notices (customer, text) VALUES (?, ?)")
                .params(event.account(), text)
                .update();
    }

    private static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }
}
