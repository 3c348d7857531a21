package io.otedama.recovery.sheet;

import io.otedama.Withdrawal;
import java.util.List;

/** The pool's own accounts that can have a row on a sheet. */
final class PoolAccounts {
    static final String FEE = Withdrawal.FEE_ACCOUNT;
    static final String RESERVE = "pool:reserve";

    /** In the order of their rows. */
    static final List<String> ALL = List.of(RESERVE, "pool:rounding", FEE);

    private PoolAccounts() {}
}
