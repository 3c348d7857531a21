package com.example.plugins;

import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.PluginParameters;

/** {@code login: customers:url=JDBC_URL,every=10}: customers log in by name and password, and are paid at their addresses. */
public class CustomersPlugin implements LoginPlugin {
    @Override
    public String name() {
        return "customers";
    }

    @Override
    public Opener configure(PluginParameters parameters) {
        String url = parameters.text("url");
        long seconds = parameters.whole("every", 10, 1, 3600);
        return chain -> new Customers(url, seconds, chain);
    }
}
