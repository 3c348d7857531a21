package io.otedama.accounting;

import io.otedama.internal.ComputedMap;
import io.otedama.internal.IdTable;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Maps worker ids to the accounts that their shares are credited to. An unknown id maps to the pool's account. Entries
 * are never removed, because old shares may be re-read. Each takes 16 bytes, and the part of its name that follows the
 * account. Not thread-safe.
 */
public final class WorkerAccounts implements ShareOwners {
    private final AccountTable accounts;

    /** Holds twice the account's number, plus one for a registered name. */
    private final IdTable ownerById = new IdTable();

    private final IdTable nameById = new IdTable();
    private final WorkerNameList names = new WorkerNameList();

    /** Empty unless a payout scheme asks for the workers of shares. */
    private final Int2ObjectHashMap<String> keptNames = new Int2ObjectHashMap<>();

    private final WorkerRecord record = new WorkerRecord();

    WorkerAccounts(AccountTable accounts) {
        this.accounts = accounts;
    }

    /** Applies a {@link WorkerRecord}. */
    public void add(RecordView view) {
        record.wrap(view);
        int id = record.workerId();
        // Payout windows rely on a worker id never changing its account.
        if (ownerById.get(id) == IdTable.ABSENT) {
            setOwner(id, accounts.acquire(record.account()), record.isRegistered());
        }
        setName(id, record.workerName());
    }

    private void setOwner(int workerId, int account, boolean isRegistered) {
        ownerById.put(workerId, Math.multiplyExact(2, account) + (isRegistered ? 1 : 0));
    }

    private void setName(int workerId, String name) {
        if (nameById.get(workerId) == IdTable.ABSENT || !name(workerId).equals(name)) {
            nameById.put(workerId, names.append(name, account(workerId), accounts.names()));
            keptNames.remove(workerId);
        }
    }

    @Override
    public int account(int workerId) {
        int owner = ownerById.get(workerId);
        return owner < 0 ? AccountTable.POOL : owner >> 1;
    }

    /** Returns the name of a worker as a new string; empty if the journal never registered it. */
    public String name(int workerId) {
        int index = nameById.get(workerId);
        return index == IdTable.ABSENT ? "" : names.get(index, accounts.names());
    }

    @Override
    public String keptName(int workerId) {
        String name = keptNames.get(workerId);
        if (name == null) {
            name = name(workerId);
            keptNames.put(workerId, name);
        }
        return name;
    }

    /** Returns whether the worker mines for a registered name; see {@link WorkerRecord#isRegistered()}. */
    public boolean isRegistered(int workerId) {
        int owner = ownerById.get(workerId);
        return owner >= 0 && (owner & 1) != 0;
    }

    /** Returns the ids of all workers, in ascending order. */
    public IntStream ids() {
        return Arrays.stream(nameById.ids());
    }

    /**
     * Returns an immutable copy of the names by worker id, in ascending order. It creates each string only when
     * that is read.
     */
    public Map<Integer, String> names() {
        int[] ids = nameById.ids();
        int[] indexes = Arrays.stream(ids).map(nameById::get).toArray();
        WorkerNameList workerNames = names.share();
        List<String> accountNames = accounts.namesSoFar();
        return ComputedMap.ofIds(ids, i -> workerNames.get(indexes[i], accountNames));
    }

    /** The account of a registered name is stored as its complement, so that a state without any keeps its bytes. */
    void write(StateWriter out) {
        out.putInt(nameById.size());
        for (int id : nameById.ids()) {
            out.putInt(id).putText(name(id)).putInt(isRegistered(id) ? ~account(id) : account(id));
        }
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            int id = in.getInt();
            String name = in.getText();
            int stored = in.getInt();
            setOwner(id, stored < 0 ? ~stored : stored, stored < 0);
            setName(id, name);
        }
    }
}
