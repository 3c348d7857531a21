package com.example.hosting;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.pool.embed.Otedama;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

/**
 * The company's customers. Each has a row in the database and an account of the same name in the pool.
 *
 * <p>A change writes the row first and the account last, so the row is rolled back if the pool rejects the change. If the
 * process dies between the two, repeating the request completes it: the pool accepts the same settings twice.
 */
@Service
class Customers {
    private static final String TICKER = "BTC";

    /** @param commissionPercent with at most two decimals; null for the pool's fee */
    record Customer(
            String name,
            String email,
            String address,
            @Nullable BigDecimal commissionPercent) {}

    private final Otedama pool;
    private final JdbcClient database;
    private final Optional<URI> publicDashboard;

    Customers(Otedama pool, JdbcClient database, @Value("${dashboard.url:#{null}}") Optional<URI> publicDashboard) {
        this.pool = pool;
        this.database = database;
        this.publicDashboard = publicDashboard;
    }

    @Transactional
    void signUp(Customer customer, String passwordHash) {
        BigDecimal commission = customer.commissionPercent();
        // SQLite has no exact decimals, so the row has hundredths of a percent.
        Integer stored =
                commission == null ? null : commission.movePointRight(2).intValueExact();
        int added = database.sql("INSERT INTO customers VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING")
                .params(customer.name(), customer.email(), passwordHash, customer.address(), stored)
                .update();
        if (added == 0) {
            throw new ResponseStatusException(HttpStatus.CONFLICT, "This name is taken");
        }
        pool.accounts().update(customer.name(), account -> {
            Account paid = account.withPayout(TICKER, Payout.to(customer.address()));
            Account wanted = commission == null ? paid.withPoolFee() : paid.withFeePercent(commission);
            if (account.version() > 0 && !wanted.equals(account)) {
                throw new ResponseStatusException(HttpStatus.CONFLICT, "The pool has another account of this name");
            }
            return wanted;
        });
    }

    /** Changes the payout address. The pool then suspends the customer's payouts for its address delay. */
    @Transactional
    void changeAddress(String name, String address) {
        database.sql("UPDATE customers SET address = ? WHERE name = ?")
                .params(address, name)
                .update();
        pool.accounts().update(name, account -> {
            if (account.version() == 0) { // After a restore of an old copy. A new account would lack the commission.
                throw new ResponseStatusException(HttpStatus.CONFLICT, "The pool has no account of this name");
            }
            Payout payout = new Payout(
                    Payout.to(address).payTo(), account.payout(TICKER).threshold());
            return account.withPayout(TICKER, payout);
        });
    }

    /** Returns a link that shows the customer's account on the pool's dashboard, and revokes the previous link. */
    String newWatcherLink(String name) {
        URI dashboard = publicDashboard.or(pool::dashboardUrl).orElseThrow();
        return dashboard + "#/watch/" + pool.accounts().newWatcherSecret(name).join();
    }

    Customer get(String name) {
        return database.sql(
                        "SELECT *, commission_basis_points / 100.0 AS commission_percent FROM customers WHERE name = ?")
                .param(name)
                .query(Customer.class)
                .single();
    }

    Optional<String> passwordHash(String name) {
        return database.sql("SELECT password_hash FROM customers WHERE name = ?")
                .param(name)
                .query(String.class)
                .optional();
    }
}
