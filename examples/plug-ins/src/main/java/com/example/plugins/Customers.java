package com.example.plugins;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.spi.Admission;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolComponent;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Authenticates miners against an in-memory copy of the table {@code customers(name, password_sha256, address)}, which
 * a background thread reloads periodically. While the database is unreachable the last copy is used, and the pool's
 * health status reports it.
 */
final class Customers implements MinerAuthenticator, PoolComponent {
    private static final int QUERY_TIMEOUT_SECONDS = 30;

    private final String url;
    private final long reloadSeconds;
    private final Network chain;
    private final ScheduledExecutorService reloader = Executors.newSingleThreadScheduledExecutor();
    private volatile Map<String, Customer> customers = Map.of();
    private volatile String failure = "";

    /**
     * One row of the customers table.
     *
     * @param passwordSha256 in hex. A plain hash is fast, but safe only for long random passwords that you issue
     */
    private record Customer(String passwordSha256, String address) {}

    Customers(String url, long reloadSeconds, Network chain) throws SQLException {
        this.url = url;
        this.reloadSeconds = reloadSeconds;
        this.chain = chain;
        read();
    }

    @Override
    public void start() {
        var unused = reloader.scheduleWithFixedDelay(this::reload, reloadSeconds, reloadSeconds, TimeUnit.SECONDS);
    }

    void reload() {
        try {
            read();
            failure = "";
        } catch (SQLException | RuntimeException e) {
            failure = e.toString();
        }
    }

    private void read() throws SQLException {
        Map<String, Customer> loaded = new HashMap<>();
        try (Connection database = DriverManager.getConnection(url);
                Statement query = database.createStatement()) {
            query.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
            ResultSet rows = query.executeQuery(
                    "SELECT lower(name), lower(password_sha256), coalesce(address, '') FROM customers WHERE password_sha256 IS NOT NULL");
            while (rows.next()) {
                loaded.put(rows.getString(1), new Customer(rows.getString(2), rows.getString(3)));
            }
        }
        customers = loaded;
    }

    @Override
    public Admission admit(String user, String password) {
        Customer customer = customers.get(MinerAuthenticator.accountOf(user).toLowerCase(Locale.ROOT));
        if (customer == null || !MessageDigest.isEqual(bytes(sha256(password)), bytes(customer.passwordSha256))) {
            // An outdated copy may lack a new customer, whose attempts must not count as failed logins.
            return failure.isEmpty()
                    ? Admission.refused("unknown user or password")
                    : Admission.unavailable("customers cannot be checked now; try again later");
        }
        // The account is the address, so that the wallet or the coinbase can pay it. The worker keeps the customer's
        // name.
        return Address.tryParse(customer.address, chain)
                .map(address -> Admission.admitted(Owner.of(address.canonical(), address.script())))
                .orElseGet(() -> Admission.refused("enter an address of " + chain.name() + " in your account first"));
    }

    static String sha256(String password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes(password)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String name() {
        return "customers";
    }

    @Override
    public ComponentHealth health() {
        String lastFailure = failure;
        return lastFailure.isEmpty()
                ? ComponentHealth.up(name(), customers.size() + " customers may mine")
                : ComponentHealth.degraded(name(), lastFailure)
                        .because("CUSTOMERS_UNREADABLE", "customers cannot be read", "Check the customer database");
    }

    @Override
    public void close() {
        reloader.shutdownNow();
    }
}
