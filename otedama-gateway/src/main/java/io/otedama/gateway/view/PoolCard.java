package io.otedama.gateway.view;

import io.otedama.error.ConfigurationException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a pool tells of itself that its engine does not know.
 *
 * @param name for people
 * @param version of the software
 * @param payout terms of payout as text, {@code pplns:window=2}; null when nobody is credited
 * @param coinUnit such as {@code BTC}; null: that of the chain, and base units where it is not known
 * @param stratum addresses that miners connect to; a list that changes is read anew for each answer, on any thread
 * @param links to which its page leads
 */
public record PoolCard(
        String name,
        String version,
        @Nullable String payout,
        @Nullable String coinUnit,
        List<String> stratum,
        List<Link> links) {
    /** The report of an older version has no links. */
    public PoolCard {
        stratum = Collections.unmodifiableList(stratum);
        links = List.copyOf(Objects.requireNonNullElse(links, List.of()));
    }

    /** Without links. */
    public PoolCard(
            String name, String version, @Nullable String payout, @Nullable String coinUnit, List<String> stratum) {
        this(name, version, payout, coinUnit, stratum, List.of());
    }

    /** Another page, such as that of the operator's other pool. */
    public record Link(String name, String url) {
        /**
         * @throws ConfigurationException when the URL is not that of a web page, or has a password
         */
        public Link {
            if (!url.matches("(?i)https?://[^\\s/?#@]+([/?#]\\S*)?")) {
                throw new ConfigurationException(
                        "http.links",
                        "is not the address of a web page",
                        "Write it as https://solo.example.org, without a password");
            }
        }
    }

    /** Of a pool that tells nothing. */
    public static PoolCard of(String name) {
        String version = PoolCard.class.getPackage().getImplementationVersion();
        return new PoolCard(name, version == null ? "development" : version, null, null, List.of());
    }

    public PoolCard withPayout(String terms) {
        return new PoolCard(name, version, terms, coinUnit, stratum, links);
    }

    public PoolCard withCoinUnit(String unit) {
        return new PoolCard(name, version, payout, unit, stratum, links);
    }

    public PoolCard withStratum(List<String> addresses) {
        return new PoolCard(name, version, payout, coinUnit, addresses, links);
    }

    public PoolCard withLinks(List<Link> pages) {
        return new PoolCard(name, version, payout, coinUnit, stratum, pages);
    }
}
