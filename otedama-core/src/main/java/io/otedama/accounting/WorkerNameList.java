package io.otedama.accounting;

import io.otedama.internal.IntColumn;
import io.otedama.internal.NameList;
import java.util.List;

/**
 * An append-only list of worker names. Most names start with their account, which is then stored only as its number. Every call
 * takes the account names of the same ledger. Not thread-safe.
 */
public final class WorkerNameList {
    private static final int NO_ACCOUNT = -1;

    private final IntColumn prefixes;
    private final NameList suffixes;

    public WorkerNameList() {
        this(new IntColumn(), new NameList());
    }

    private WorkerNameList(IntColumn prefixes, NameList suffixes) {
        this.prefixes = prefixes;
        this.suffixes = suffixes;
    }

    /**
     * Appends a name and returns its index.
     *
     * @param account the account that the name probably starts with
     */
    public int append(String name, int account, List<String> accounts) {
        String prefix = account < accounts.size() ? accounts.get(account) : "";
        boolean hasPrefix = !prefix.isEmpty() && name.startsWith(prefix);
        prefixes.set(suffixes.size(), hasPrefix ? account : NO_ACCOUNT);
        return suffixes.append(hasPrefix ? name.substring(prefix.length()) : name);
    }

    public String get(int index, List<String> accounts) {
        int account = prefixes.get(index);
        return account == NO_ACCOUNT
                ? suffixes.get(index)
                : accounts.get(account).concat(suffixes.get(index));
    }

    /** See {@link NameList#share}. */
    WorkerNameList share() {
        return new WorkerNameList(prefixes.share(), suffixes.share());
    }
}
