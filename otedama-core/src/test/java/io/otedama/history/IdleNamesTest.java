package io.otedama.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the ledger and the query store's projection keep for an address that has submitted one share. */
class IdleNamesTest {
    private static final int NAMES = 4_000;
    private static final long NOW = 1_800_000_000_000L;
    private static final int BITS = 0x17034219;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final StoreProjection projection = new StoreProjection(journal);
    private final ByteBuffer bytes = LittleEndian.bytes(512);

    @BeforeEach
    void boot() {
        PayoutTerms terms = PayoutTerms.parse("pplns:underfull=scale");
        apply(new BootRecord().encode(bytes, NOW, 1, Hash256.ZERO, "test").withNewestRules());
        apply(new ConfigRecord().encode(bytes, NOW, terms.scheme(), terms.parameterText(), 100, 0, ""));
    }

    @AfterEach
    void close() {
        projection.accounting().close();
    }

    private void apply(RecordView record) {
        record.assignSequence(journal.append(record));
        projection.apply(record);
    }

    private void addNames() {
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        for (int id = 1; id <= NAMES; id++) {
            String account = String.format(Locale.ROOT, "bc1q%038d", id);
            apply(WorkerRecord.of(NOW, id, account + ".rig", account));
            apply(new ShareRecord().encode(bytes, NOW, 0, id, 0, new byte[Hash256.BYTES], target, BITS));
            apply(new BestShareRecord().encode(bytes, NOW, id, Difficulty.ONE));
        }
        assertThat(Objects.requireNonNull(projection.take()).workers()).hasSize(NAMES);
    }

    @Test
    void anIdleNameTakesAFewHundredBytes() throws IllegalAccessException {
        long emptyLedger = ledgerBytes();
        long emptyProjection = reachableBytes(projection);

        addNames();

        assertThat((ledgerBytes() - emptyLedger) / NAMES).isLessThan(240);
        assertThat((reachableBytes(projection) - emptyProjection) / NAMES).isLessThan(430);
    }

    @Test
    void theCreditsOfEveryBlockCountTowardsTheSizeOfABatch() {
        addNames();

        apply(new BlockRecord()
                .encode(bytes, NOW, BlockRecord.Status.IN_CHAIN, 1, Hash256.ZERO, 0, 1, 0, 5_000_000_000L, 0));

        assertThat(projection.batchSize()).isGreaterThan(NAMES);
    }

    /** Measures a restored copy, because the projection is reachable from its own ledger. */
    private long ledgerBytes() throws IllegalAccessException {
        try (Accounting ledger =
                Accounting.restored(journal, projection.accounting().state())) {
            return reachableBytes(ledger);
        }
    }

    /** Estimates the heap that an object keeps, without the journal. A garbage collection would also see other tests. */
    private static long reachableBytes(Object root) throws IllegalAccessException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>();
        Consumer<Object> visit = object -> {
            if (object != null
                    && !(object instanceof JournalSource || object instanceof JournalCursor)
                    && seen.add(object)) {
                open.add(object);
            }
        };
        long total = 0;
        for (visit.accept(root); !open.isEmpty(); ) {
            total += 16 + contentBytes(open.remove(), visit);
        }
        return total;
    }

    private static long contentBytes(Object object, Consumer<Object> visit) throws IllegalAccessException {
        Class<?> type = object.getClass();
        if (type.isArray()) {
            if (object instanceof Object[] elements) {
                for (Object element : elements) {
                    visit.accept(element);
                }
            }
            return (long) Array.getLength(object) * bytesOf(type.getComponentType());
        }
        if (type.getName().startsWith("java")) {
            return jdkContentBytes(object, visit);
        }
        long total = 0;
        for (; !type.getName().startsWith("java"); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    total += bytesOf(field.getType());
                    if (!field.getType().isPrimitive()) {
                        visit.accept(field.get(object));
                    }
                }
            }
        }
        return total;
    }

    private static long jdkContentBytes(Object object, Consumer<Object> visit) {
        if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(visit);
            map.values().forEach(visit);
            return 40L * map.size();
        }
        if (object instanceof Collection<?> elements) {
            elements.forEach(visit);
            return 4L * elements.size();
        }
        return object instanceof String text ? 24L + text.length() : 0;
    }

    private static int bytesOf(Class<?> type) {
        return type == byte.class ? 1 : type == long.class || type == double.class ? 8 : 4;
    }
}
