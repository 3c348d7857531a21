package io.otedama.gateway.notify;

import io.otedama.gateway.alert.Channel;
import io.otedama.spi.PoolClock;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Creates the deliveries of one process, so that those with the same mail login share a {@link MailAccount}. Thread-safe. */
final class Deliveries implements AutoCloseable {
    private final Map<MailAccount.Key, MailAccount> accounts = new ConcurrentHashMap<>();
    private final Letterhead letterhead;
    private final int mailTimeoutMs;
    private final PoolClock clock;

    Deliveries(Letterhead letterhead, PoolClock clock) {
        this(letterhead, Delivery.TIMEOUT_MS, clock);
    }

    /** @param mailTimeoutMs the timeout for each response of a mail server until the login has completed */
    Deliveries(Letterhead letterhead, int mailTimeoutMs, PoolClock clock) {
        this.letterhead = letterhead;
        this.mailTimeoutMs = mailTimeoutMs;
        this.clock = clock;
    }

    Delivery toOperator(NotifyTarget target) {
        return target.form() == NotifyTarget.Form.EMAIL ? mail(target) : new HttpDelivery(target, clock);
    }

    Map<Channel, Channel.Server> toCustomers(List<NotifyTarget> targets) {
        Map<Channel, Channel.Server> servers = new EnumMap<>(Channel.class);
        targets.stream().filter(NotifyTarget::customers).forEach(target -> {
            if (target.form() == NotifyTarget.Form.EMAIL) {
                servers.putIfAbsent(Channel.EMAIL, mail(target));
            } else {
                servers.putIfAbsent(Channel.TELEGRAM, new TelegramAlerts(target, letterhead, clock));
            }
        });
        return servers;
    }

    private MailDelivery mail(NotifyTarget target) {
        MailAccount account =
                accounts.computeIfAbsent(MailAccount.Key.of(target), key -> new MailAccount(key, mailTimeoutMs, clock));
        return new MailDelivery(target, account, letterhead);
    }

    Map<String, MailQuota.Usage> mailUsage() {
        Map<String, MailQuota.Usage> usage = new HashMap<>();
        accounts.forEach(
                (key, account) -> account.quotas().forEach(quota -> usage.put(key.storedName(quota), quota.usage())));
        return usage;
    }

    /** Continues from an earlier run's {@link #mailUsage}. Call once the deliveries are created. */
    void recall(Map<String, MailQuota.Usage> usage) {
        accounts.forEach((key, account) -> account.quotas()
                .forEach(quota -> quota.recall(usage.getOrDefault(key.storedName(quota), MailQuota.Usage.NONE))));
    }

    @Override
    public void close() {
        accounts.values().forEach(MailAccount::close);
    }
}
