package io.otedama.pool.regions;

import static org.awaitility.Awaitility.await;

import io.otedama.kafka.testkit.KafkaBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A real broker, a main pool and the regional servers {@code eu} and {@code us}. */
final class Deployment {
    static final Duration POLL = Duration.ofMillis(500);

    final KafkaBroker broker;
    final Site eu;
    final Site us;

    /** The site that keeps the ledger now. */
    Site main;

    private final Path directory;
    private final List<Site> sites = new ArrayList<>();
    private final Set<Site> regionalSites = new LinkedHashSet<>();
    private final Map<Site, String> settings = new HashMap<>();

    Deployment(Path directory) {
        this.directory = directory;
        this.main = newSite("main");
        this.eu = newSite("eu");
        this.us = newSite("us");
        this.broker = KafkaBroker.start(directory.resolve("kafka"));
        regionalSites.addAll(List.of(eu, us));
    }

    private Site newSite(String name) {
        Site site = new Site(directory.resolve(name));
        sites.add(site);
        return site;
    }

    /** Exchanges the keys, and writes each site's settings with its {@code regions} or {@code region} section. */
    void configure(String ofMain, String ofEu, String ofUs) throws IOException {
        add(main, ofMain + """
                regions:
                  kafka: %s
                  servers:
                    - {name: eu, key: "%s", stratum: "127.0.0.1:%d"}
                    - {name: us, key: "%s", stratum: "127.0.0.1:%d"}
                """.formatted(broker.address(), eu.key(), eu.port(), us.key(), us.port()));
        add(eu, ofEu + regionSection("eu"));
        add(us, ofUs + regionSection("us"));
    }

    private String regionSection(String name) {
        return "region: {name: %s, kafka: \"%s\", mainKey: \"%s\"}\n".formatted(name, broker.address(), main.key());
    }

    /** Appends lines to a site's settings. */
    void add(Site site, String lines) throws IOException {
        site.configure(settings.merge(site, lines, String::concat));
    }

    /** Returns a stopped site with the same settings, but other ports and no data yet. */
    Site like(Site original, String directoryName) throws IOException {
        Site site = newSite(directoryName);
        add(site, settings.get(original));
        if (regionalSites.contains(original)) {
            regionalSites.add(site);
        }
        return site;
    }

    /** Declares that the shares of a regional site must never be booked. */
    void distrust(Site site) {
        regionalSites.remove(site);
    }

    /** Starts each site in a process of its own. */
    void start() throws InterruptedException {
        start(Site::launch);
    }

    /** Starts the sites in this process, for tests that kill none. */
    void startThreads() throws InterruptedException {
        start(Site::launchThread);
    }

    private void start(Consumer<Site> launch) throws InterruptedException {
        List<Site> all = List.of(main, eu, us);
        all.forEach(launch);
        for (Site site : all) {
            site.process().awaitPort();
        }
    }

    /** Waits until the main pool's journal has each share of the regional journals once, and no other. */
    JournalOracle awaitBooked() {
        await().pollInterval(POLL).untilAsserted(() -> journals().assertBookedOnce());
        return journals();
    }

    JournalOracle journals() {
        return new JournalOracle(main, regionalSites);
    }

    void close() throws InterruptedException {
        for (Site site : sites) {
            site.kill();
        }
        broker.close();
    }
}
