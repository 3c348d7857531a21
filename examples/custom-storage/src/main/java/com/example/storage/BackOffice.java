package com.example.storage;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.error.StaleVersionException;
import io.otedama.pool.embed.Otedama;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;

/** Stands in for the application's web layer. It checks no credentials, so serve it on loopback only. */
record BackOffice(Otedama pool, UserTable users, PrometheusMeterRegistry registry) implements HttpHandler {
    private static final String USERS = "/users/";
    private static final int MAX_BODY_BYTES = 1_024;
    private static final Response NOT_FOUND = new Response(404, "Not found\n");

    private record Response(int status, String text) {}

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = respond(exchange);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(response.status(), 0);
            exchange.getResponseBody().write(response.text().getBytes(StandardCharsets.UTF_8));
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!path.startsWith(USERS)) {
            return path.equals("/metrics") ? new Response(200, registry.scrape()) : NOT_FOUND;
        }
        String name = path.substring(USERS.length());
        try {
            return exchange.getRequestMethod().equals("PUT")
                    ? signUp(name, exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1))
                    : pool.balance(name)
                            .map(balance -> new Response(200, balance + "\n"))
                            .orElse(NOT_FOUND);
        } catch (ConfigurationException | StaleVersionException rejected) {
            return new Response(409, rejected.getMessage() + "\n");
        } catch (SQLException | PoolException e) {
            return new Response(503, e.getMessage() + "\n");
        }
    }

    /** Registers the account first, so that the pool can pay whoever can log in. After a crash in between, repeat it. */
    private Response signUp(String name, byte[] body) throws SQLException {
        String[] fields = new String(body, StandardCharsets.UTF_8).strip().split(" ", 2);
        if (fields.length < 2 || body.length > MAX_BODY_BYTES) {
            return new Response(400, "Send the payout address, a space and the mining password\n");
        }
        String ticker = pool.pool().coins().get(0).ticker();
        pool.accounts().update(name, account -> {
            Account wanted = account.withPayout(ticker, Payout.to(fields[0]));
            if (account.version() > 0 && !wanted.equals(account)) { // A sign-up must not redirect someone's payouts.
                throw new StaleVersionException(name, 0, account.version());
            }
            return wanted;
        });
        return users.add(name, fields[1]) ? new Response(201, "Created\n") : new Response(409, "The name is taken\n");
    }
}
