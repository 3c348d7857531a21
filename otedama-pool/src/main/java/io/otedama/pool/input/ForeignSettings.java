package io.otedama.pool.input;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises the configuration files of other pool software and of nodes by their characteristic keys, so that the
 * user is told which file it is instead of getting a YAML syntax error.
 */
final class ForeignSettings {
    /**
     * The configuration format of another program.
     *
     * @param signature a pattern that only such a file contains, outside comments
     * @param name a description of the file for error messages
     */
    private record Program(Pattern signature, String name, String remedy) {}

    private static final String WRITE_POOL_YAML = "Write a pool.yaml (docs/reference/settings.md)";

    private static final List<Program> PROGRAMS = List.of(
            new Program(
                    jsonKeys("btcd|btcaddress"),
                    "a ckpool.conf",
                    "See docs/reference/ckpool.md for the equivalent of each key"),
            new Program(
                    jsonKeys("rewardRecipients|paymentProcessing|clusterName"),
                    "a file of Miningcore or NOMP",
                    WRITE_POOL_YAML),
            new Program(jsonKeys("rpcurl|coinbase_tag_primary"), "a file of DATUM Gateway", WRITE_POOL_YAML),
            new Program(tableHeader("bitcoinrpc"), "a file of Hydrapool or P2Poolv2", WRITE_POOL_YAML),
            new Program(
                    assignments("BITCOIN_RPC_(?:URL|USER|PASSWORD|PORT)"),
                    "the .env file of public-pool",
                    WRITE_POOL_YAML),
            new Program(
                    assignments("rpcuser|rpcpassword|rpcauth|rpcport|rpcallowip|server"),
                    "the configuration file of a node",
                    "The pool does not read it. " + WRITE_POOL_YAML),
            new Program(tableHeader("[A-Za-z][\\w.-]*"), "a file of another program, in TOML or INI", WRITE_POOL_YAML));

    private ForeignSettings() {}

    private static Pattern jsonKeys(String names) {
        return Pattern.compile("(?m)^[^#\\v]*\"(?:" + names + ")\"\\s*:");
    }

    private static Pattern tableHeader(String names) {
        return Pattern.compile("(?m)^\\[(?:" + names + ")]$");
    }

    private static Pattern assignments(String names) {
        return Pattern.compile("(?m)^\\h*+(?:" + names + ")\\h*+=");
    }

    /**
     * Rejects a configuration file of another program.
     *
     * @throws io.otedama.error.ConfigurationException if the text is recognised as one
     */
    static void reject(Path file, String text) {
        for (Program program : PROGRAMS) {
            if (program.signature().matcher(text).find()) {
                throw YamlFile.problem(file, "is " + program.name(), program.remedy());
            }
        }
    }
}
