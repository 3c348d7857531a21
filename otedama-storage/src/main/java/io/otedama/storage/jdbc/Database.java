package io.otedama.storage.jdbc;

import java.sql.SQLException;

/** Runs transactions where the tables are. They are made when they are missing or of an older version. Any thread. */
interface Database extends JdbcQuery.Reader, AutoCloseable {
    /** What a transaction does. */
    interface Transaction<T> {
        T in(Sql sql) throws SQLException;
    }

    /** What a transaction does that has no result. */
    interface Change {
        void in(Sql sql) throws SQLException;

        default Transaction<Boolean> asTransaction() {
            return sql -> {
                in(sql);
                return true;
            };
        }
    }

    /** All of it or nothing, and nobody else writes meanwhile. */
    void write(Change change);

    /** What was committed survives a power loss from here on. */
    void force();

    /** Tables of the same kind for a coin that is mined along. */
    Database ofCoin(String chain);

    @Override
    void close();
}
