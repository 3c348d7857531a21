package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.internal.Calls;
import io.otedama.internal.Quota;
import io.otedama.metrics.RejectedLogin;
import io.otedama.security.AddressRange;
import io.otedama.security.MinerPassword;
import io.otedama.security.RepeatLog;
import io.otedama.security.Source;
import io.otedama.security.WorkerNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Finds the user names that keep being rejected. A misconfigured ASIC repeats one name for hours, whereas somebody who guesses
 * moves on. A full table evicts from the address that crowds it most, so that guesses displace each other. Thread-safe; a login
 * takes constant time.
 */
@Internal
public final class RejectedLogins {
    static final int MAX_ENTRIES = 8_192;
    static final int MIN_ATTEMPTS = 3;
    static final long MIN_SPAN_MS = TimeUnit.SECONDS.toMillis(30);

    /** An ASIC that mines at its backup pool tries this one again within minutes. */
    static final long LISTED_MS = TimeUnit.MINUTES.toMillis(15);

    /** Outlasts a curtailed weekend, after which a name must not be news again. */
    private static final long REMEMBERED_MS = TimeUnit.DAYS.toMillis(3);

    /** The number of random entries among which one is evicted. */
    private static final int EVICTION_SAMPLE = 32;

    /** How much less an entry crowds the table if it has been repeated later, and again if its network has mined. */
    private static final double PREFERENCE = 16;

    private static final long BURST_MS = TimeUnit.SECONDS.toMillis(2);

    // The heap of an entry with the longest reason, and of a mark, each without the characters of its name and address.
    private static final int ENTRY_BYTES = 640;
    private static final int MARK_BYTES = 112;

    private static final Pattern OPTIONS = Pattern.compile("\\.[^.=]*=.*");

    // The keys are strings, whose colliding hash codes a HashMap copes with.
    private final Map<String, Entry> byKey = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Source, Integer> entriesBySource = new HashMap<>();
    private Quota quota = Quota.unlimited();
    private Marks<Source> miningNetworks = new Marks<>(quota);

    /** The {@link #sequence} of the latest accepted login of each {@linkplain #deviceOf device}. */
    private Marks<String> admissions = new Marks<>(quota);

    private long sequence;

    /** A number for each of the most recently used keys. */
    private static final class Marks<K> {
        private final Map<K, Long> byUse = new LinkedHashMap<>(16, 0.75f, true);
        private final Quota quota;

        Marks(Quota quota) {
            this.quota = quota;
        }

        void put(K key, long value) {
            if (!byUse.containsKey(key)) {
                if (byUse.size() >= MAX_ENTRIES) {
                    evictOne();
                }
                quota.add(bytesOf(key), this::evictOne);
            }
            byUse.put(key, value);
        }

        private boolean evictOne() {
            Iterator<K> keys = byUse.keySet().iterator();
            if (!keys.hasNext()) {
                return false;
            }
            quota.remove(bytesOf(keys.next()));
            keys.remove();
            return true;
        }

        private int bytesOf(K key) {
            return MARK_BYTES + (key instanceof String text ? text.length() : 0);
        }
    }

    private static final class Entry {
        final String name;
        final String address;
        final Source source;
        String reason = "";
        long attempts;
        long firstMillis;
        long lastMillis;
        long sequence;

        Entry(String name, String address) {
            this.name = name;
            this.address = address;
            this.source = sourceOf(address);
        }

        boolean isPersistent() {
            return attempts >= MIN_ATTEMPTS && lastMillis - firstMillis >= MIN_SPAN_MS;
        }

        int bytes() {
            return ENTRY_BYTES + 2 * (name.length() + address.length()); // The key repeats both.
        }

        long ageMs(long nowMillis) {
            return Math.abs(nowMillis - lastMillis);
        }
    }

    RejectedLogins() {}

    /** Bounds the memory of this table. Call before the first login. */
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public synchronized void chargeTo(Quota memory) {
        quota = memory.part(12, 16);
        admissions = new Marks<>(memory.part(2, 16));
        miningNetworks = new Marks<>(memory.part(2, 16));
    }

    void onRejected(String user, String address, String reason, long nowMillis) {
        count(nameOf(user), address, RepeatLog.clean(reason), nowMillis);
    }

    private synchronized void count(String name, String address, String reason, long nowMillis) {
        Entry entry = byKey.get(keyOf(name, address));
        if (entry == null) {
            entry = new Entry(name, address);
            add(entry, nowMillis);
        }
        if (entry.attempts == 0 || entry.ageMs(nowMillis) > (entry.isPersistent() ? REMEMBERED_MS : LISTED_MS)) {
            entry.attempts = 0;
            entry.firstMillis = nowMillis;
        }
        entry.attempts++;
        entry.reason = reason;
        entry.lastMillis = nowMillis;
        entry.sequence = ++sequence;
    }

    private void add(Entry entry, long nowMillis) {
        if (entries.size() >= MAX_ENTRIES) {
            evictOne(nowMillis);
        }
        quota.add(entry.bytes(), () -> evictOne(nowMillis));
        entries.add(entry);
        byKey.put(keyOf(entry.name, entry.address), entry);
        entriesBySource.merge(entry.source, 1, Integer::sum);
    }

    private boolean evictOne(long nowMillis) {
        if (entries.isEmpty()) {
            return false;
        }
        Collections.swap(entries, indexToEvict(nowMillis), entries.size() - 1);
        Entry evicted = entries.remove(entries.size() - 1);
        byKey.remove(keyOf(evicted.name, evicted.address));
        entriesBySource.computeIfPresent(evicted.source, (source, count) -> count == 1 ? null : count - 1);
        quota.remove(evicted.bytes());
        return true;
    }

    private int indexToEvict(long nowMillis) {
        return ThreadLocalRandom.current()
                .ints(EVICTION_SAMPLE, 0, entries.size())
                .boxed()
                .max(Comparator.comparingDouble(index -> crowding(entries.get(index), nowMillis)))
                .orElseThrow();
    }

    private double crowding(Entry entry, long nowMillis) {
        if (entry.ageMs(nowMillis) > LISTED_MS) {
            return Double.MAX_VALUE;
        }
        return entriesBySource.getOrDefault(entry.source, 1)
                / (entry.lastMillis - entry.firstMillis > BURST_MS ? PREFERENCE : 1)
                / (isKnown(entry) ? PREFERENCE : 1);
    }

    private boolean isKnown(Entry entry) {
        return miningNetworks.byUse.containsKey(entry.source.subnet());
    }

    /** Takes the device's names off the list, until they are rejected again. */
    synchronized void onAdmitted(String user, String address) {
        if (!entries.isEmpty() && entriesBySource.containsKey(sourceOf(address))) {
            admissions.put(deviceOf(nameOf(user), address), ++sequence);
        }
    }

    synchronized void onMined(String address) {
        miningNetworks.put(sourceOf(address).subnet(), sequence);
    }

    /** Returns the names that are still being rejected, in no particular order. */
    public synchronized List<RejectedLogin> list(long nowMillis) {
        return entries.stream()
                .filter(entry -> entry.isPersistent() && entry.ageMs(nowMillis) <= LISTED_MS)
                .filter(entry ->
                        admissions.byUse.getOrDefault(deviceOf(entry.name, entry.address), 0L) < entry.sequence)
                .map(entry -> new RejectedLogin(
                        entry.name,
                        entry.reason,
                        entry.address,
                        "",
                        entry.attempts,
                        entry.firstMillis,
                        entry.lastMillis,
                        isKnown(entry)))
                .toList();
    }

    /**
     * Orders logins so that a cut list keeps the pool's own miners. Addresses take turns, each with its most persistent name first,
     * and those of known networks get more turns.
     */
    public static List<RejectedLogin> ranked(List<RejectedLogin> logins) {
        record Ranked(RejectedLogin login, double turn) {}
        List<RejectedLogin> longestFirst = new ArrayList<>(logins);
        longestFirst.sort(Comparator.comparingLong((RejectedLogin login) -> login.firstMillis() - login.lastMillis())
                .thenComparing(RejectedLogin::name));
        Map<Source, Integer> turns = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (RejectedLogin login : longestFirst) {
            int turn = turns.merge(sourceOf(login.address()), 1, Integer::sum);
            ranked.add(new Ranked(login, turn / (login.knownNetwork() ? PREFERENCE : 1)));
        }
        return ranked.stream()
                .sorted(Comparator.comparingDouble(Ranked::turn))
                .map(Ranked::login)
                .toList();
    }

    private static String nameOf(String user) {
        return RepeatLog.clean(WorkerNames.withAsciiWorker(MinerPassword.hideIn(user)));
    }

    private static String keyOf(String name, String address) {
        return address + ' ' + name;
    }

    /** Correcting an account or a password leaves the worker's part of the name as it was. */
    private static String deviceOf(String name, String address) {
        String withoutOptions = OPTIONS.matcher(name).replaceFirst("");
        int dot = withoutOptions.indexOf('.');
        return keyOf(dot < 0 ? "" : withoutOptions.substring(dot), address);
    }

    /** A front end may give a text that is no address. */
    private static Source sourceOf(String address) {
        return Calls.parsed(() -> Source.of(AddressRange.parse(address).firstAddress()))
                .orElseGet(() -> new Source(false, 0));
    }
}
