package io.otedama.gateway.notify;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.gateway.alert.Channel;
import io.otedama.gateway.alert.CustomerAlerts;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import io.otedama.registry.CredentialBook;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.SharedCredentials;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Everything from a scan of the fleet to a real mail server, in virtual time. The customer farmN reads farmN@home.example. */
final class FarmMailRig implements AutoCloseable {
    static final String OPERATOR = "operator@pool.example";

    private static final Duration SILENCE = Duration.ofMinutes(10);

    final VirtualClock clock = new VirtualClock(1_800_000_000);
    final LoopbackMailServer server = new LoopbackMailServer(clock, builder -> builder);
    final Set<String> dismissed = new HashSet<>();
    CustomerAlerts alerts;
    Outbox outbox;

    private final Map<String, WorkerCondition> problems = new HashMap<>();
    private final CredentialBook journal = new CredentialBook();
    private final Path data;
    private WorkerNotifications workers;

    private final class Credentials implements SharedCredentials {
        @Override
        public Role role() {
            return Role.ALONE;
        }

        @Override
        public Map<String, Entry> entries() {
            return journal.entries();
        }

        @Override
        public void write(List<Entry> entries) {
            entries.forEach(entry -> journal.apply(CredentialRecord.of(0, entry)));
        }
    }

    FarmMailRig(Path data, int customers) throws IOException {
        this.data = data;
        Files.writeString(
                data.resolve("contacts.json"),
                IntStream.range(0, customers)
                        .mapToObj(i -> "{'account':'farm" + i + "','changedAt':1,'contacts':[{'id':'" + i
                                + "','address':'" + mailbox(i) + "','workers':true,'payouts':true}]}")
                        .collect(Collectors.joining(",", "{'format':1,'items':[", "]}"))
                        .replace('\'', '"'));
        start();
        run(Duration.ofSeconds(1));
    }

    static String mailbox(int customer) {
        return "farm" + customer + "@home.example";
    }

    private void start() {
        List<NotifyTarget> targets = List.of(
                target(OPERATOR, List.of(), SILENCE),
                target("no-threshold@pool.example", List.of("workers"), Duration.ZERO));
        Deliveries deliveries = new Deliveries(new Letterhead("Fjörd Hosting", "help@pool.example"), clock);
        alerts = new CustomerAlerts(
                data,
                deliveries.toCustomers(targets),
                name -> Optional.of(new RegisteredAccount(Account.named(name), false, Map.of(), "")),
                Credentials::new,
                clock);
        alerts.load();
        outbox = new Outbox(data.resolve("notify.json"), targets, 0);
        outbox.connect(deliveries, clock);
        workers = new WorkerNotifications(outbox, targets, alerts);
    }

    private NotifyTarget target(String to, List<String> only, Duration silence) {
        return new NotifyTarget(
                NotifyTarget.Form.EMAIL, to, "", server.url(), "pool@pool.example", only, silence, "", true);
    }

    void restart() {
        alerts.close();
        outbox.close();
        start();
    }

    void stop(String worker) {
        problems.put(worker, new WorkerCondition(State.STOPPED, clock.epochMillis(), 0, 0));
    }

    void stopSite(int customers) {
        IntStream.range(0, customers).forEach(i -> stop("farm" + i + ".rig"));
    }

    void slow(String worker) {
        problems.put(worker, new WorkerCondition(State.UNDERPERFORMING, 1_800_000_000_000L, 300, 100));
    }

    void repairAll() {
        problems.clear();
    }

    void alarm() {
        outbox.add(List.of(new Notification(Notification.Kind.ALARM, clock.epochMillis(), "fire", Map.of())));
    }

    void minutes(int minutes) {
        run(Duration.ofMinutes(minutes));
    }

    /** The customers' sender always asks first, which is the worst order of the real threads. */
    void run(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            if (second % 10 == 0) {
                workers.check(scan(), SILENCE);
            }
            alerts.sendNext(Channel.EMAIL);
            outbox.queues().forEach(TargetQueue::sendNext);
            clock.advance(Duration.ofSeconds(1));
        }
    }

    private Fleet.Scan scan() {
        long now = clock.epochMillis();
        List<Fleet.Finding> findings = new ArrayList<>();
        problems.forEach((worker, condition) -> {
            long lastShare = condition.state() == State.STOPPED ? condition.sinceMillis() : now;
            findings.add(new Fleet.Finding(
                    worker, worker.substring(0, worker.indexOf('.')), false, condition, lastShare, now - lastShare));
        });
        return new Fleet.Scan(now, 0, 0, findings, dismissed, worker -> true);
    }

    List<String> subjects(String to) {
        return server.to(to).stream()
                .map(mail -> mail.subject().split(": ", 2)[1])
                .toList();
    }

    @Override
    public void close() {
        alerts.close();
        outbox.close();
        server.close();
    }
}
