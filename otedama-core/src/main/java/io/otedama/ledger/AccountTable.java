package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.internal.NameIndex;
import io.otedama.internal.NameList;
import java.util.List;

/**
 * Assigns numbers to account names, in order of first appearance in the journal. Accounts are never removed, and the
 * first four belong to the pool. Not thread-safe.
 */
@Internal
public final class AccountTable {
    /** The pool's fee account. */
    public static final int POOL = 0;

    /** The reserve: holds rewards that no miner has earned, and pays for shares under per-share schemes. */
    public static final int RESERVE = 1;

    /** Holds the remainders that cannot be divided. */
    public static final int ROUNDING = 2;

    /**
     * The chain account: the source of all rewards and the destination of transaction fees. Its balance is the negated
     * sum of all other accounts.
     */
    public static final int CHAIN = 3;

    /** Number of the first miner's account. */
    public static final int FIRST_MINER = 4;

    /**
     * Holds upstream payments that match no work, and rewards of blocks that the ledger lacks.
     * Unlike the pool's other accounts it is opened on first use, among the
     * miners' numbers, and cannot go negative.
     */
    public static final String UNASSIGNED = "pool:unassigned";

    /**
     * The name under which settled coins are withdrawn. It is no account, because those coins already count as paid to their
     * customers. The paid balance of {@link #CHAIN} is the total of such withdrawals.
     */
    @Internal
    public static final String SETTLED = "pool:settled";

    private static final List<String> POOL_ACCOUNT_NAMES =
            List.of("pool:fee", "pool:reserve", "pool:rounding", "chain");

    private final NameList names = new NameList();
    private final NameIndex byName = new NameIndex();
    private int unassigned = NameIndex.ABSENT;

    public AccountTable() {
        POOL_ACCOUNT_NAMES.forEach(this::acquire);
    }

    /** Whether the name belongs to one of the pool's own accounts, which are never paid out to a miner. */
    public static boolean isOwn(String name) {
        return POOL_ACCOUNT_NAMES.contains(name) || name.equals(UNASSIGNED);
    }

    /** Whether the account is a miner's rather than one of the pool's own. */
    public boolean isMiner(int account) {
        return account >= FIRST_MINER && require(account) != unassigned;
    }

    /** Returns the number of an account, creating the account if the name is new. */
    public int acquire(String name) {
        int account = find(name);
        if (account == NameIndex.ABSENT) {
            account = names.append(name);
            byName.add(name);
            unassigned = name.equals(UNASSIGNED) ? account : unassigned;
        }
        return account;
    }

    /** Returns the number of the account with this name, or -1 if there is none. */
    public int find(String name) {
        return byName.find(name, names::get);
    }

    /**
     * Returns the name of an account, as a new string.
     *
     * @throws IllegalArgumentException if the number has not been assigned
     */
    public String name(int account) {
        return names.get(require(account));
    }

    /** Returns the number if it has been assigned, and throws otherwise. */
    int require(int account) {
        if (account < 0 || account >= names.size()) {
            throw new IllegalArgumentException("there is no account " + account);
        }
        return account;
    }

    /** Returns the number of accounts. They are numbered from 0. */
    public int size() {
        return names.size();
    }

    /** Returns a live view of the account names, indexed by account number. */
    public List<String> names() {
        return names;
    }

    /** Returns the account names so far as an immutable list, without copying each of them. */
    public List<String> namesSoFar() {
        return names.share();
    }

    /** Compares two accounts by name, which is the stable key for breaking ties. */
    public int compare(int a, int b) {
        return names.compare(require(a), require(b));
    }

    public void write(StateWriter out) {
        out.putAll(names.subList(FIRST_MINER, names.size()), out::putText);
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            acquire(in.getText());
        }
    }
}
