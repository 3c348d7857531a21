package io.otedama.gateway;

import io.otedama.spi.ReportStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An in-memory store for a pool's reports. */
final class MemoryReports implements ReportStore {
    private final Map<String, Report> reports = new HashMap<>();

    @Override
    public synchronized void report(String name, byte[] content) {
        long last = reports.containsKey(name) ? reports.get(name).number() : 0;
        reports.put(name, new Report(last + 1, content));
        notifyAll();
    }

    @Override
    public synchronized Optional<Report> newest(String name, long after) {
        return Optional.ofNullable(reports.get(name)).filter(report -> report.number() > after);
    }

    @Override
    public synchronized void awaitReport(Duration timeout) throws InterruptedException {
        wait(timeout.toMillis());
    }
}
