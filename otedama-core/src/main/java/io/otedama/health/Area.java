package io.otedama.health;

/** A section of the manual's list of health codes. */
public enum Area {
    NODES("Nodes and work"),
    SHARES("Shares and miners"),
    BLOCKS("Blocks"),
    LEDGER("Ledger and reserve"),
    WALLET("Wallet and payments"),
    OUTCOMES("Outcome checks"),
    STORAGE("Storage"),
    UPSTREAMS("Upstream pools"),
    REGIONS("Regional servers"),
    CLUSTER("Cluster and federation"),
    SETTINGS("Settings and reloads"),
    GATEWAY("Gateway and plug-ins");

    private final String heading;

    Area(String heading) {
        this.heading = heading;
    }

    public String heading() {
        return heading;
    }
}
