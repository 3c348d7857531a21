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
     * @param sign a pattern that only such a file contains, outside comments
     * @param name a description of the file for error messages
     */
    private record Program(Pattern sign, String name, String remedy) {}

    private static final String WRITE = "Write a pool.yaml (docs/settings.md)";

    private static final List<Program> PROGRAMS = List.of(
            new Program(
                    keys("btcd|btcaddress"),
                    "a ckpool.conf",
                    "See docs/operating.md#coming-from-ckpool for the equivalent of each key"),
            new Program(keys("rewardRecipients|paymentProcessing|clusterName"), "a file of Miningcore or NOMP", WRITE),
            new Program(keys("rpcurl|coinbase_tag_primary"), "a file of DATUM Gateway", WRITE),
            new Program(table("bitcoinrpc"), "a file of Hydrapool or P2Poolv2", WRITE),
            new Program(lines("BITCOIN_RPC_(?:URL|USER|PASSWORD|PORT)"), "the .env file of public-pool", WRITE),
            new Program(
                    lines("rpcuser|rpcpassword|rpcauth|rpcport|rpcallowip|server"),
                    "the configuration file of a node",
                    "The pool does not read it. " + WRITE),
            new Program(table("[A-Za-z][\\w.-]*"), "a file of another program, in TOML or INI", WRITE));

    private ForeignSettings() {}

    private static Pattern keys(String names) {
        return Pattern.compile("(?m)^[^#\\v]*\"(?:" + names + ")\"\\s*:");
    }

    private static Pattern table(String names) {
        return Pattern.compile("(?m)^\\[(?:" + names + ")]$");
    }

    private static Pattern lines(String names) {
        return Pattern.compile("(?m)^\\h*+(?:" + names + ")\\h*+=");
    }

    /**
     * Rejects a configuration file of another program.
     *
     * @throws io.otedama.error.ConfigurationException if the text is recognised as one
     */
    static void refuse(Path file, String text) {
        for (Program program : PROGRAMS) {
            if (program.sign().matcher(text).find()) {
                throw YamlFile.problem(file, "is " + program.name(), program.remedy());
            }
        }
    }
}
