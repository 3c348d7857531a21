package io.otedama.pool.embed;

/** The settings of one work source; see {@link OtedamaBuilder#upstream}. Not thread-safe. */
public final class UpstreamOptions extends SectionOptions {

    UpstreamOptions() {}

    /** Sets {@code stratum+tcp://HOST:PORT}, {@code stratum+ssl://HOST:PORT}, or {@code HOST:PORT/KEY} for Stratum V2. */
    public UpstreamOptions url(String url) {
        put("url", url);
        return this;
    }

    /** Sets the account or address to mine for at that pool. */
    public UpstreamOptions user(String user) {
        put("user", user);
        return this;
    }

    /** Sets the Stratum V1 password. The default is {@code x}. */
    public UpstreamOptions password(String password) {
        put("password", password);
        return this;
    }

    /** Sets the priority: the healthy sources with the lowest number are used. The default is 1. */
    public UpstreamOptions priority(int priority) {
        put("priority", priority);
        return this;
    }

    /** Sets the share of the hashrate, relative to the other sources of the same priority. The default is 1. */
    public UpstreamOptions weight(int weight) {
        put("weight", weight);
        return this;
    }

    /** Requires the upstream's coinbase to pay an address, written as {@code ADDRESS,98%}. */
    public UpstreamOptions expect(String addressAndPercentage) {
        put("expect", addressAndPercentage);
        return this;
    }

    /** Sets the wallet address that the upstream pays to. A pool with a payout scheme needs one for each upstream. */
    public UpstreamOptions paysTo(String address) {
        put("paysTo", address);
        return this;
    }

    /** Names an earlier {@link #paysTo} whose unsettled work has not followed this upstream. The next start moves it, for good. */
    public UpstreamOptions formerPaysTo(String address) {
        put("formerPaysTo", address);
        return this;
    }

    /** Sets how payments are matched to work, such as {@code blocks:window=8}. The default is {@code daily}. */
    public UpstreamOptions pays(String rule) {
        put("pays", rule);
        return this;
    }

    /** Sets the largest coinbase that an Otedama upstream may send. The default is 750 bytes. */
    public UpstreamOptions coinbaseBytes(int bytes) {
        put("coinbaseBytes", bytes);
        return this;
    }
}
