package io.otedama.examples.guides;

import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Every difference between what a guide says and what its test runs, apart from the placeholders that a reader fills in
 * too ({@link Host#fillIn}).
 */
final class Substitutions {
    static final String REGTEST_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    /** The password is "secret". */
    static final String RPC_AUTH = "0123abcd$683ceab4cddacbde73e853325ae4358e4b11d97e01694a4bfca344c194599f72";

    /**
     * Appended to a daemon's configuration: on loopback only, and without the slow self-checks of regtest. Knots rejects lock time
     * 21 as a parasite, which its own wallet can choose at random on a short chain.
     */
    static final String ISOLATED_DAEMON = """
            rejectparasites=0
            natpmp=0
            upnp=0
            dnsseed=0
            fixedseeds=0
            discover=0
            listenonion=0
            keypool=10
            checkblockindex=0
            checkmempool=0
            fallbackfee=0.0001
            """;

    /** The pool's default ports, which are added to a settings file that names none so that they can be moved. */
    static final String DEFAULT_SETTINGS = "listen: 127.0.0.1:3333\nhttp: 127.0.0.1:8080\n";

    private static final String POOL = "(?<=otedama )";
    private static final String DEFAULT_OPTIONS = " --listen 127.0.0.1:3333 --http 127.0.0.1:8080";

    /** The shell expands this to a file from which {@link Host} learns the process ID of a daemon that detaches. */
    private static final String PID_FILE = "\\$(mktemp -u \"\\$HOME/pids/XXXXXXXX\")";

    private static final List<Rule> RULES = List.of(
            // Regtest instead of mainnet.
            new Rule("bc1q…", REGTEST_ADDRESS),
            new Rule("chain: dogecoin\\b", "$0-regtest"),
            new Rule(POOL + "init(?= --upstream)", "$0 --chain bitcoin-regtest"),
            new Rule("(?s)\\A(?!.*nodes:)(?=.*upstreams:)", "upstreamChain: bitcoin-regtest\n"),
            new Rule("SALT\\$HASH", Matcher.quoteReplacement(RPC_AUTH)),

            // Default ports, spelled out so that they can be moved.
            new Rule(POOL + "demo(?= --pools)", "$0 --listen 127.0.0.1:0 --http 127.0.0.1:0"),
            new Rule(POOL + "(init(?!.* --listen)|demo(?!.* --pools)|run(?= --node))", "$0" + DEFAULT_OPTIONS),
            new Rule(POOL + "mine(?!.* --pool)", "$0 --pool 127.0.0.1:3333"),
            new Rule(
                    "java -jar \\S+/hosting\\.jar",
                    "$0 --server.port=8000 --otedama.listen=127.0.0.1:3333 --otedama.http=127.0.0.1:8080"),
            new Rule("\\.dashboard\\(8080\\)", ""),
            new Rule("\\.stratum\\(3333\\)", ".listen(\"0.0.0.0:3333\").http(\"127.0.0.1:8080\")"),
            new Rule("(?m)https://[a-z.]+(?=/|$)", "$0:443"),
            new Rule("-bind=127\\.0\\.0\\.1:19444", "$0 -bind=127.0.0.1:19445=onion"),

            // Daemons and miners stay on loopback and leave the host alone.
            new Rule(
                    "(?m)^(bit|lite)coind",
                    "$0 -pid=" + PID_FILE + " -dnsseed=0 -discover=0 -listenonion=0"
                            + " -keypool=10 -checkblockindex=0 -checkmempool=0"),
            // Each daemon rejects the other's option for port mapping.
            new Rule("(?m)^bitcoind", "$0 -natpmp=0"),
            new Rule("(?m)^litecoind", "$0 -upnp=0"),
            new Rule(
                    "(?m)^monerod",
                    "$0 --pidfile " + PID_FILE + " --rpc-bind-port 18081 --p2p-bind-ip 127.0.0.1 --p2p-bind-port 18080"
                            + " --no-igd --no-zmq --disable-dns-checkpoints --check-updates disabled"),
            new Rule(
                    "(?m)^monero-wallet-(cli|rpc)",
                    "$0 --daemon-address 127.0.0.1:18081 --no-dns --shared-ringdb-dir \"\\$HOME/rings\""),
            new Rule(
                    "(?m)^xmrig",
                    "$0 --donate-level 0 --threads 1 --randomx-mode light --randomx-wrmsr=-1 --randomx-no-rdmsr"
                            + " --no-huge-pages --no-dmi --no-color"),
            new Rule("10\\.0\\.0\\.0/24", "127.0.1.0/24"),

            // A test that crosses the full hour would find the miner paid before the guide's `payout run`.
            new Rule("(?m)^\\S+ run .*--node", "OTEDAMA_PAYMENTS_INTERVAL=24000d $0"),

            // Other tests' pools run under the same user.
            new Rule(POOL + "profile", "$0 --pid \\$POOL_PID"),

            // The Debian package's command, user and directories, without installing it.
            new Rule(
                    "sudo otedama service import",
                    Host.OTEDAMA + " service import --service-config /etc/otedama/pool.yaml"
                            + " --service-data /var/lib/otedama"),
            new Rule("sudo -u otedama otedama (\\w+)", Host.OTEDAMA + " $1 --config /etc/otedama/pool.yaml"),
            new Rule("-o otedama", "-o \\$(id -u)"));

    private static final Pattern SYSTEM_DIRECTORY = Pattern.compile("/srv/alice|(?<![\\w/])(?=/etc/|/var/lib/)");
    private static final Pattern ENDPOINT = Pattern.compile(
            "(?:(?<host>localhost|[\\w-]+(?:\\.[\\w-]+)+):|(?<option>rpcport=|server\\.port=|-bind-port ))(?<port>[1-9]\\d{2,4})\\b");
    private static final Pattern THIS_HOST = Pattern.compile("localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0");

    private record Rule(Pattern pattern, String replacement) {
        Rule(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    private Substitutions() {}

    /**
     * Applies the rules, moves system directories below {@code home}, and moves every endpoint to a loopback port.
     *
     * @param host the name of the host on which the text is used
     * @param ports gives the loopback port that stands for a port of a named host
     */
    static String apply(String text, String host, Path home, ToIntBiFunction<String, Integer> ports) {
        String result = text;
        for (Rule rule : RULES) {
            result = rule.pattern.matcher(result).replaceAll(rule.replacement);
        }
        result = SYSTEM_DIRECTORY.matcher(result).replaceAll(Matcher.quoteReplacement(home.toString()));

        Matcher endpoint = ENDPOINT.matcher(result);
        return endpoint.replaceAll(unused -> {
            String named = endpoint.group("host");
            String owner = named == null || THIS_HOST.matcher(named).matches() ? host : named;
            String prefix = named == null ? endpoint.group("option") : "127.0.0.1:";
            return prefix + ports.applyAsInt(owner, Integer.valueOf(endpoint.group("port")));
        });
    }
}
