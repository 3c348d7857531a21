package io.otedama.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a {@link PeriodReport} from one statement after the other, for a store that has no query for it. */
final class StatementTotals {
    private StatementTotals() {}

    static Optional<PeriodReport> report(PoolQuery query, long fromMillis, long toMillis) {
        if (toMillis < fromMillis) {
            throw new IllegalArgumentException("the period ends before it starts");
        }
        List<PeriodReport.Row> rows = new ArrayList<>();
        boolean isComplete = true;
        List<StoredAccount> page = query.accounts("", PoolQuery.MAX_PAGE);
        while (!page.isEmpty()) {
            for (StoredAccount account : page) {
                Statement statement =
                        query.statement(account.name(), fromMillis, toMillis).orElse(null);
                if (statement == null) {
                    return Optional.empty();
                }
                isComplete &= statement.complete();
                boolean receivesTransfers =
                        statement.lines().stream().anyMatch(line -> line.event().kind() == EntryKind.TRANSFER_IN);
                AccountSums.of(statement)
                        .toRow(
                                account.name(),
                                account.miner(),
                                account.registered(),
                                receivesTransfers,
                                statement.closing())
                        .ifPresent(rows::add);
            }
            page = query.accounts(page.get(page.size() - 1).name(), PoolQuery.MAX_PAGE);
        }
        return Optional.of(new PeriodReport(fromMillis, toMillis, isComplete, rows));
    }
}
