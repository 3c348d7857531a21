package io.otedama.storage.jdbc;

import io.otedama.chain.Hash256;
import io.otedama.error.StoreException;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPaymentTotal;
import io.otedama.spi.StoredRound;
import io.otedama.spi.StoredWorker;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the rows of one {@code StoreBatch} within the caller's transaction. */
final class BatchWriter {
    private static final List<String> TABLES = List.of(
            "account_total",
            "total_start",
            "payout_address",
            "transfer",
            "cancellation",
            "account_line",
            "statement_line",
            "statement_event",
            "statement_start",
            "work",
            "history",
            "round",
            "payment_output",
            "payment",
            "credit",
            "block",
            "worker",
            "account",
            "position",
            "projection");

    private static final long NO_ID = -1;

    private final Sql sql;
    private final Map<String, Long> accountIds = new HashMap<>();

    BatchWriter(Sql sql) {
        this.sql = sql;
    }

    void write(StoreBatch batch) throws SQLException {
        StorePosition current = JdbcQuery.position(sql);
        if (!current.equals(batch.after())) {
            throw new StoreException("the store is at record " + current.sequence() + ", but the batch begins after "
                    + batch.after().sequence() + ": another process has written to the store");
        }
        writeAccounts(batch.accounts());
        loadAccountIds(batch);
        writeWorkers(batch.workers());
        writeBlocks(batch.blocks());
        writeCredits(batch.credits());
        writePayments(batch.payments());
        writeRounds(batch.rounds());
        new WorkHistory(sql, this::accountId).add(batch.work());
        new StatementTables(sql).add(batch.entries(), this::accountId);
        new TransferTables(sql).add(batch, this::accountId);
        new TotalTables(sql).add(batch, this::accountId);
        writePosition(batch.position());
    }

    void clear() throws SQLException {
        for (String table : TABLES) {
            sql.execute("DELETE FROM " + table);
        }
    }

    private void writeAccounts(List<StoredAccount> rows) throws SQLException {
        sql.batch(
                "INSERT INTO account (name, miner, immature, payable, paying, paid, transferred, registered)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (name) DO UPDATE SET"
                        + " immature = excluded.immature, payable = excluded.payable, paying = excluded.paying,"
                        + " paid = excluded.paid, transferred = excluded.transferred, registered = excluded.registered",
                rows,
                (row, insert) -> insert.add(
                        row.name(),
                        row.miner(),
                        row.immature(),
                        row.payable(),
                        row.paying(),
                        row.paid(),
                        row.transferred(),
                        row.registered()));
    }

    private void writeWorkers(List<StoredWorker> rows) throws SQLException {
        sql.batch(
                "INSERT INTO worker (id, name, account_id) VALUES (?, ?, ?)"
                        + " ON CONFLICT (id) DO UPDATE SET name = excluded.name, account_id = excluded.account_id",
                rows,
                (row, insert) -> insert.add(row.id(), row.name(), accountId(row.account())));
    }

    private void writeBlocks(List<StoredBlock> rows) throws SQLException {
        sql.batch(
                "INSERT INTO block (sequence, hash, height, status, value, finder, status_millis)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (hash) DO UPDATE SET height = excluded.height,"
                        + " status = excluded.status, value = excluded.value, finder = excluded.finder,"
                        + " status_millis = excluded.status_millis",
                rows,
                (row, insert) -> insert.add(
                        row.sequence(),
                        row.hash().toBytes(),
                        row.height(),
                        row.status().name(),
                        row.value(),
                        row.finder(),
                        row.statusMillis()));
    }

    private void writeCredits(List<StoredCredits> rows) throws SQLException {
        Map<Long, StoredCredits> byBlock = new LinkedHashMap<>();
        for (StoredCredits row : rows) {
            byBlock.put(sequenceOf(row.block()), row);
        }
        sql.batch(
                "DELETE FROM credit WHERE block_sequence = ?", byBlock.keySet(), (block, delete) -> delete.add(block));
        sql.batch(
                "INSERT INTO credit (block_sequence, account_id, owed, direct) VALUES (?, ?, ?, ?)",
                byBlock.entrySet(),
                (block, insert) -> {
                    for (StoredCredits.Credit credit : block.getValue().credits()) {
                        insert.add(block.getKey(), accountId(credit.account()), credit.owed(), credit.direct());
                    }
                });
    }

    private void writePayments(List<StoredPayment> rows) throws SQLException {
        sql.batch(
                "INSERT INTO payment (id, decided_millis, status, txid, fee, payees, sent)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET"
                        + " decided_millis = excluded.decided_millis, status = excluded.status, txid = excluded.txid,"
                        + " fee = excluded.fee, payees = excluded.payees, sent = excluded.sent",
                rows,
                (row, insert) -> {
                    StoredPaymentTotal total = StoredPaymentTotal.of(row);
                    byte[] txid = row.txid().toBytes();
                    insert.add(
                            row.id(),
                            row.decidedMillis(),
                            row.status().name(),
                            txid,
                            row.fee(),
                            total.payees(),
                            total.sent());
                });
        sql.batch("DELETE FROM payment_output WHERE payment_id = ?", rows, (row, delete) -> delete.add(row.id()));
        sql.batch(
                "INSERT INTO payment_output (payment_id, place, account_id, debited, sent) VALUES (?, ?, ?, ?, ?)",
                rows,
                (row, insert) -> {
                    int outputIndex = 0;
                    for (StoredPayment.Output output : row.outputs()) {
                        insert.add(
                                row.id(), outputIndex++, accountId(output.account()), output.debited(), output.sent());
                    }
                });
    }

    private void writeRounds(List<StoredRound> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        sql.update("DELETE FROM round WHERE first_sequence >= ?", rows.get(0).firstSequence());
        sql.batch(
                "INSERT INTO round (first_sequence, last_sequence, block_hash, start_millis, end_millis, shares,"
                        + " work_hi, work_lo, network_work_hi, network_work_lo) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                rows,
                (row, insert) -> insert.add(
                        row.firstSequence(),
                        row.lastSequence(),
                        row.block() == null ? null : row.block().toBytes(),
                        row.startMillis(),
                        row.endMillis(),
                        row.shares(),
                        row.work().hi(),
                        row.work().lo(),
                        row.networkWork().hi(),
                        row.networkWork().lo()));
    }

    private void writePosition(StorePosition position) throws SQLException {
        sql.update(
                "INSERT INTO position (only_row, sequence, digest) VALUES (1, ?, ?) ON CONFLICT (only_row) DO UPDATE SET"
                        + " sequence = excluded.sequence, digest = excluded.digest",
                position.sequence(),
                position.digest().toBytes());
    }

    void saveProjectionState(byte[] state) throws SQLException {
        sql.update(
                "INSERT INTO projection (only_row, state) VALUES (1, ?)"
                        + " ON CONFLICT (only_row) DO UPDATE SET state = excluded.state",
                state);
    }

    private void loadAccountIds(StoreBatch batch) throws SQLException {
        batch.workers().forEach(row -> expect(row.account()));
        batch.credits().forEach(row -> row.credits().forEach(credit -> expect(credit.account())));
        batch.payments().forEach(row -> row.outputs().forEach(output -> expect(output.account())));
        batch.work().forEach(row -> expect(row.account()));
        batch.uptime().forEach(row -> expect(row.account()));
        batch.entries().forEach(row -> row.amounts().keySet().forEach(this::expect));
        batch.transfers().forEach(row -> List.of(row.account(), row.address()).forEach(this::expect));
        sql.forEachByKeys(
                "SELECT name, id FROM account WHERE name IN",
                accountIds.keySet(),
                row -> accountIds.put(row.getString(1), row.getLong(2)));
    }

    /** The map keeps the batch's own string as its key, so the names are not held twice. */
    private void expect(String account) {
        accountIds.put(account, NO_ID);
    }

    private long accountId(String name) {
        long id = accountIds.getOrDefault(name, NO_ID);
        if (id == NO_ID) {
            throw missingReference("account " + name);
        }
        return id;
    }

    private long sequenceOf(Hash256 block) throws SQLException {
        return sql.first("SELECT sequence FROM block WHERE hash = ?", row -> row.getLong(1), block.toBytes())
                .orElseThrow(() -> missingReference("block " + block));
    }

    private static StoreException missingReference(String what) {
        return new StoreException("a row refers to the " + what + ", which is not in the store");
    }
}
