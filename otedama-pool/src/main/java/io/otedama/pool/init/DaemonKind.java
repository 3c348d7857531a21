package io.otedama.pool.init;

import java.util.List;
import java.util.Locale;

/**
 * The default file names and RPC ports of a family of coin daemons, as in its {@code chainparamsbase.cpp}. They only
 * say where to look: the chain is always identified by asking the node. Bitcoin Cash, eCash and Fractal use Bitcoin's
 * names. Immutable.
 *
 * @param directory the name of the data directory on macOS and Windows, such as {@code Bitcoin}; other systems use it
 *     in lower case with a leading dot, such as {@code .bitcoin}
 * @param hasSections false for daemons derived from Bitcoin Core before 0.17, whose options apply to every network
 */
record DaemonKind(String directory, String configFile, boolean hasSections, List<Net> networks) {
    static final String MAIN = "main";
    static final String SIGNET = "signet";

    /**
     * The folder in which newer versions of Bitcoin Core keep the signet whose challenge is {@code OP_TRUE}. The suffix is that network's
     * message start (BIP 325).
     */
    static final String OP_TRUE_SIGNET_FOLDER = "signet_54d26fbd";

    /** Stands for a default port that is not known here, so that the configuration must set {@code rpcport}. */
    static final int UNKNOWN_PORT = 0;

    static final DaemonKind BITCOIN = new DaemonKind(
            "Bitcoin",
            "bitcoin.conf",
            true,
            List.of(
                    main(8332),
                    test("testnet3", 18332),
                    new Net("testnet4", "testnet4", 48332),
                    new Net("testnet5", "testnet5", 18352),
                    new Net(SIGNET, "signet", 38332),
                    regtest(18443)));

    static final List<DaemonKind> ALL = List.of(
            BITCOIN,
            of("Litecoin", "litecoin", true, main(9332), test("testnet4", 19332), regtest(19443)),
            of("Dogecoin", "dogecoin", false, main(22555), test("testnet3", 44555), regtest(18332)),
            of("Pepecoin", "pepecoin", false, main(33873), test("testnet3", 44873), regtest(18332)),
            of("Namecoin", "namecoin", true, main(8336), test("testnet3", 18336), regtest(18443)),
            of("DashCore", "dash", true, main(9998), test("testnet3", 19998), regtest(19898)),
            of("DigiByte", "digibyte", true, main(14022), regtest(UNKNOWN_PORT)));

    /**
     * One network of a daemon.
     *
     * @param section its name in the configuration file
     * @param subdirectory its folder in the data directory; empty for the main network
     */
    record Net(String section, String subdirectory, int rpcPort) {}

    /** Returns the daemon that reads a configuration file of this name, assuming Bitcoin's layout for an unknown one. */
    static DaemonKind ofConfigFile(String name) {
        return ALL.stream()
                .filter(kind -> kind.configFile.equalsIgnoreCase(name))
                .findFirst()
                .orElseGet(() -> new DaemonKind(
                        "",
                        name,
                        true,
                        List.of(main(UNKNOWN_PORT), test("testnet3", UNKNOWN_PORT), regtest(UNKNOWN_PORT))));
    }

    String unixDirectory() {
        return "." + directory.toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the file that exists while the daemon runs. */
    String pidFile() {
        return configFile.replaceFirst("\\.conf$", "") + "d.pid";
    }

    private static DaemonKind of(String directory, String coin, boolean hasSections, Net... networks) {
        return new DaemonKind(directory, coin + ".conf", hasSections, List.of(networks));
    }

    private static Net main(int port) {
        return new Net(MAIN, "", port);
    }

    private static Net test(String subdirectory, int port) {
        return new Net("test", subdirectory, port);
    }

    private static Net regtest(int port) {
        return new Net("regtest", "regtest", port);
    }
}
