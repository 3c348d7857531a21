package io.otedama.accounting;

import io.otedama.internal.IdTable;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Maps worker ids to the accounts that their shares are credited to. An unknown id maps to the pool's account. Entries
 * are never removed, because old shares may be re-read; at about 200 bytes each, 10,000 new workers a year take 2 MB.
 * Not thread-safe.
 */
public final class WorkerAccounts implements ShareOwners {
    private final AccountTable accounts;
    private final IdTable accountById = new IdTable();
    private final Int2ObjectHashMap<String> names = new Int2ObjectHashMap<>();
    private final IntHashSet registered = new IntHashSet();
    private final WorkerRecord record = new WorkerRecord();

    WorkerAccounts(AccountTable accounts) {
        this.accounts = accounts;
    }

    /** Applies a {@link WorkerRecord}. */
    public void add(RecordView view) {
        record.wrap(view);
        names.put(record.workerId(), record.workerName());
        // Payout windows rely on a worker id never changing its account.
        if (accountById.get(record.workerId()) == IdTable.ABSENT) {
            accountById.put(record.workerId(), accounts.acquire(record.account()));
            if (record.isRegistered()) {
                registered.add(record.workerId());
            }
        }
    }

    @Override
    public int account(int workerId) {
        int account = accountById.get(workerId);
        return account < 0 ? AccountTable.POOL : account;
    }

    @Override
    public String name(int workerId) {
        return names.getOrDefault(workerId, "");
    }

    /** Returns whether the worker mines for a registered name; see {@link WorkerRecord#isRegistered()}. */
    public boolean isRegistered(int workerId) {
        return registered.contains(workerId);
    }

    /** Returns the ids in ascending order. */
    public IntStream ids() {
        return names.keySet().stream().mapToInt(Integer::intValue).sorted();
    }

    /** Returns a copy of the names by worker id, in ascending order. */
    public Map<Integer, String> names() {
        return new TreeMap<>(names);
    }

    /** The account of a registered name is stored as its complement, so that a state without any keeps its bytes. */
    void write(StateWriter out) {
        out.putInt(names.size());
        names.keySet().stream()
                .mapToInt(Integer::intValue)
                .sorted()
                .forEachOrdered(
                        id -> out.putInt(id).putText(name(id)).putInt(isRegistered(id) ? ~account(id) : account(id)));
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            int id = in.getInt();
            names.put(id, in.getText());
            int stored = in.getInt();
            accountById.put(id, stored < 0 ? ~stored : stored);
            if (stored < 0) {
                registered.add(id);
            }
        }
    }
}
