package io.otedama.recovery.sheet;

import io.otedama.Withdrawal;
import io.otedama.ledger.AccountTable;
import java.util.List;

/** The pool's own accounts that can have a row on a sheet. */
final class PoolAccounts {
    static final String FEE = Withdrawal.FEE_ACCOUNT;
    static final String RESERVE = "pool:reserve";

    /** In the order of their rows. */
    static final List<String> ALL = List.of(RESERVE, "pool:rounding", FEE);

    private PoolAccounts() {}

    /** Includes {@code pool:settled}, which has no row, but from which a withdrawal can be booked. */
    static boolean contains(String account) {
        return ALL.contains(account) || account.equals(AccountTable.SETTLED);
    }
}
