package io.otedama.storage.jdbc;

import io.otedama.chain.Hash256;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredTransfer;
import io.otedama.spi.TransferLinks.Link;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Reads and writes the transfers of named accounts, within the caller's transaction. The payment that pays a transfer is
 * looked up when it is read, so a fee bump or a cancellation rewrites no transfer.
 */
final class TransferTable {
    /** One account's transfers, each with the id of its payment or null. */
    private static final String OF_ACCOUNT = "SELECT t.sequence, t.address_id, t.amount, t.after_payment,"
            + " (SELECT o.payment_id FROM payment_output o JOIN payment p ON p.id = o.payment_id"
            + " WHERE o.account_id = t.address_id AND o.payment_id > t.after_payment"
            + " AND p.status <> '" + StoredPayment.Status.CANCELLED + "' ORDER BY o.payment_id LIMIT 1) AS payment_id"
            + " FROM transfer t WHERE t.account_id = (SELECT id FROM account WHERE name = ?)";

    private final Sql sql;

    TransferTable(Sql sql) {
        this.sql = sql;
    }

    void add(List<StoredTransfer> transfers, ToLongFunction<String> accountIds) throws SQLException {
        if (transfers.isEmpty()) {
            return;
        }
        sql.batch(
                "INSERT INTO transfer (account_id, sequence, address_id, amount, after_payment) VALUES (?, ?, ?, ?, ?)",
                transfers,
                (row, insert) -> insert.add(
                        accountIds.applyAsLong(row.account()),
                        row.sequence(),
                        accountIds.applyAsLong(row.address()),
                        row.amount(),
                        row.afterPayment()));
    }

    /** Returns an account's transfers from a record on, with their payments. */
    List<Link> links(String account, long fromSequence) throws SQLException {
        return sql.list(
                "SELECT t.sequence, a.name, t.amount, t.after_payment, t.payment_id, p.txid FROM (" + OF_ACCOUNT
                        + " AND t.sequence >= ?) t JOIN account a ON a.id = t.address_id"
                        + " LEFT JOIN payment p ON p.id = t.payment_id",
                row -> {
                    byte[] txid = row.getBytes(6);
                    return new Link(
                            new StoredTransfer(
                                    row.getLong(1), account, row.getString(2), row.getLong(3), row.getLong(4)),
                            row.getLong(5),
                            txid == null ? "" : Hash256.ofInternal(txid).toString());
                },
                account,
                fromSequence);
    }

    /** Returns the payments of an account's transfers, newest first, as one element for each payout address. */
    List<StoredPayment> payments(String account, long before, int limit) throws SQLException {
        return sql.list(
                "WITH part AS (SELECT payment_id, address_id, CAST(sum(amount) AS BIGINT) AS amount FROM (" + OF_ACCOUNT
                        + ") t WHERE payment_id < ? GROUP BY payment_id, address_id HAVING sum(amount) > 0)"
                        + " SELECT p.id, p.decided_millis, p.status, p.txid, p.fee, a.name, part.amount, o.debited, o.sent"
                        + " FROM part JOIN payment p ON p.id = part.payment_id JOIN account a ON a.id = part.address_id"
                        + " JOIN payment_output o ON o.payment_id = p.id AND o.account_id = part.address_id"
                        + " WHERE p.id IN (SELECT DISTINCT payment_id FROM part ORDER BY payment_id DESC LIMIT ?)"
                        + " ORDER BY p.id DESC, a.name",
                row -> JdbcQuery.singleOutputPayment(row, partOfOutput(row)),
                account,
                before,
                limit);
    }

    /** The output may also pay other customers and the address's own earnings, so its fee is divided by amount. */
    private static StoredPayment.Output partOfOutput(ResultSet row) throws SQLException {
        long amount = row.getLong(7);
        long sent = BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(row.getLong(9)))
                .divide(BigInteger.valueOf(Math.max(amount, row.getLong(8))))
                .longValueExact();
        return new StoredPayment.Output(row.getString(6), amount, Math.min(amount, sent));
    }
}
