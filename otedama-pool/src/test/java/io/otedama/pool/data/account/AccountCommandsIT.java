package io.otedama.pool.data.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.SafeClose;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.operator.AccountHistory;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code account} commands, on a stopped and on a running pool. */
@Tag(Tags.SLOW)
class AccountCommandsIT {
    private static final String POOL_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String HERS = FakeAddresses.of(1);
    private static final String HOSTS = FakeAddresses.of(2);
    private static final String BTC = Network.BITCOIN_REGTEST.rules().ticker();
    private static final String NAMECOIN = "namecoin-regtest";
    private static final Duration DELAY = Duration.ofDays(7);

    @TempDir
    Path directory;

    private Path data;
    private Path settings;
    private RegtestServer node;

    /** The options with which the commands find the pool. */
    private String location;

    /** The ledger knows the name bob, with a balance of 1.5 coins. */
    @BeforeEach
    void createPool() throws IOException {
        data = directory.resolve("data");
        node = RegtestServer.start(RegtestChain.builder().build());
        settings = Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %s
                wallet: %1$s
                address: %s
                data: %s
                payout: prop
                accounts: { logins: names, addressDelay: 7d, selfService: true }
                listen: 127.0.0.1:0
                http: off
                """.formatted(node.url(), POOL_ADDRESS, data));
        location = "--config=" + settings;
        append(
                new BootRecord()
                        .encode(LittleEndian.bytes(256), 0, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                        .withRules(BootRecord.newestFormat()),
                credit("bob", 150_000_000));
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    @Test
    void theHistoryOfAStoppedPoolIsReadFromItsFiles() {
        lines("create alice --fee 3%");
        lines("set alice --fee 40%");

        try (Otedama pool = Otedama.builder(settings).start()) {
            assertThat(pool.pool()
                            .coins()
                            .get(0)
                            .treasury()
                            .operatorLedger()
                            .accountHistory()
                            .latest("alice", 10))
                    .map(AccountHistory.Entry::summary)
                    .containsExactly("alice: fee 3% → 40%", "alice: account none → open, fee pool → 3%");
        }
    }

    @Test
    void aStoppedPoolChecksChangesAgainstItsSettingsFile() throws IOException {
        manageAccounts();
        exportAndImport();
        issueLinks();

        location = "--data=" + data;
        assertFails(ExitCode.CONFIGURATION, "name its file with --config", "set alice --pay-to " + HOSTS);
    }

    @Test
    void aRunningPoolChecksChangesAgainstItsOwnSettings() throws Exception {
        CommandThread pool = CommandThread.start("run", location);
        try {
            pool.awaitPort();
            location = "--data=" + data;
            manageAccounts();
            exportAndImport();
            issueLinks();
        } finally {
            SafeClose.close(pool);
        }
        assertThat(new DataCommands(data).run("ledger", "verify").exitCode()).isZero();
    }

    private void issueLinks() throws IOException {
        assertThat(json("links owner bob").at("/links/bob").asText()).matches("/#/owner/[\\w-]{32}");
        assertThat(lines("links owner"))
                .startsWith("name,link")
                .anyMatch(line -> line.startsWith("'007,/#/owner/"))
                .noneMatch(line -> line.startsWith("bob"));
        assertThat(lines("links owner bob --replace --dry-run"))
                .containsExactly("links: changed=1 revoked=1 cancelledRequests=0");
        assertThat(lines("links owner bob --revoke")).containsExactly("links: changed=1 revoked=1 cancelledRequests=0");
        assertFails(ExitCode.CONFIGURATION, "Use owner or watcher", "links bob");
        assertFails(ExitCode.CONFIGURATION, "--url", "links owner --url nonsense");
        assertFails(ExitCode.FAILURE, "only a request by the account's owner", "approve bob " + HERS);
        lines("create dora --pay-to " + HERS);
        assertThat(lines("approve dora " + HERS)).containsExactly("approved: account=dora version=1 changed=false");

        Set<String> authors = new HashSet<>();
        try (JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data));
                JournalCursor cursor = journal.readWithoutShares(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.ACCOUNT) {
                    AccountRecord.Origin origin =
                            AccountRecord.of(cursor.record()).origin().orElseThrow();
                    authors.add(origin.source() + " " + origin.actor());
                }
            }
        }
        assertThat(authors).containsExactly("COMMAND " + System.getProperty("user.name"));
    }

    private void exportAndImport() throws IOException {
        Path file = directory.resolve("accounts.csv");
        List<String> export = lines("export");
        Files.write(file, export);
        assertThat(export).hasSize(3).endsWith("bob,3,pool,every-run,no,no,none,pool");
        assertThat(lines("import " + file)).containsExactly("import: created=0 changed=0 unchanged=2 addressChanges=0");

        String edited = "\ufeffname;version;fee;pay to\r\nbob;3;1,5 %;" + HERS + "\r\n'007;;;\r\n";
        Files.writeString(file, edited + "carol;;;" + POOL_ADDRESS);
        assertFails(
                ExitCode.CONFIGURATION, file + " line 4, column pay to: is the pool's own address", "import " + file);
        Files.writeString(file, edited + "carol;;2;");
        assertFails(
                ExitCode.CONFIGURATION,
                "FILE: " + file + " line 4, column fee: '2' is not a percentage",
                "import " + file);
        Files.writeString(file, edited);
        assertThat(lines("import " + file + " --dry-run"))
                .map(String::strip)
                .contains(
                        "2 bob fee pool 1.5%",
                        "3 007 account created", "import: created=1 changed=1 unchanged=0 addressChanges=1");
        assertThat(lines("export")).isEqualTo(export);

        long before = System.currentTimeMillis();
        assertThat(json("import " + file).at("/changes/0/delayedUntil/" + BTC).asLong() - DELAY.toMillis())
                .isBetween(before, System.currentTimeMillis());
        assertThat(json("import " + file).path("unchanged").asInt()).isEqualTo(2);
        assertThat(lines("export"))
                .contains("'007,1,pool,every-run,no,no,none,pool", "bob,4,1.5%,every-run,no,no," + HERS + ",pool");
    }

    private void manageAccounts() throws IOException {
        String create = "create alice --fee 3.5% --schedule weekly --threshold 500_000 --pay-to " + HERS;
        assertThat(json(create + " --dry-run").path("changed").asBoolean()).isTrue();
        assertFails(ExitCode.FAILURE, "there is no account 'alice'", "show alice");
        assertThat(json(create).toString())
                .isEqualTo(("{'name':'alice','version':1,'address':false,'feeBasisPoints':350,"
                                + "'schedule':'WEEKLY','held':false,'closed':false,'watcher':false,'payouts':{'" + BTC
                                + "':{'payTo':[{'address':'"
                                + HERS
                                + "','basisPoints':10000}],'threshold':500000}},'addressChanges':{},'changed':true}")
                        .replace('\'', '"'));
        assertThat(json(create).path("changed").asBoolean()).isFalse();

        long before = System.currentTimeMillis();
        JsonNode split = json("set alice --fee pool --held true --pay-to " + HERS + "=90% --pay-to " + HOSTS + "=10%");
        assertThat(split.at("/addressChanges/" + BTC + "/effectiveAt").asLong() - DELAY.toMillis())
                .isBetween(before, System.currentTimeMillis());
        assertThat(lines("show alice"))
                .contains(
                        "status open, held",
                        "fee pool",
                        "schedule weekly",
                        BTC + " threshold 0.00500000",
                        BTC + " previously " + HERS)
                .anyMatch(line -> line.contains(HERS + "=90%") && line.contains(HOSTS + "=10%"));
        assertFails(ExitCode.FAILURE, "is at version 2, not 1", "set alice --if-version 1 --closed true");
        assertFails(
                ExitCode.CONFIGURATION, "--pay-to: is the pool's own address", "set alice --pay-to " + POOL_ADDRESS);

        assertFails(ExitCode.CONFIGURATION, "NAME: is already in the ledger", "create bob");
        json("create bob --adopt");
        String settled = "settlement: account=bob ticker=" + BTC + " amount=%d total=50000000 payable=100000000";
        assertThat(lines("settle bob --total 50000000 --dry-run")).containsExactly(settled.formatted(50_000_000));
        assertThat(lines("settle bob --total 50000000")).containsExactly(settled.formatted(50_000_000));
        assertThat(lines("settle bob --total 50000000")).containsExactly(settled.formatted(0));

        assertThat(lines("watcher bob"))
                .singleElement()
                .asString()
                .matches("watcher: account=bob version=2 link=/#/watch/[\\w-]{32}");
        assertThat(json("show bob").path("watcher").asBoolean()).isTrue();
        assertThat(lines("watcher bob --revoke")).containsExactly("watcher: account=bob version=3 link=none");
        assertThat(lines("resume")).containsExactly("transfers: wasSuspended=false");
        assertThat(lines("list")).hasSize(3).endsWith("bob open pool every-run 0.00000000 1.00000000 none");
    }

    @Test
    void accountThatIsNamedLikeACoinIsNotTakenForAUnit() throws IOException {
        lines("create --threshold 54321 dash");
        assertThat(json("show dash").toString()).contains(":54321");

        lines("set --threshold 2 BTC dash");
        assertThat(json("show dash").toString()).contains(":200000000");
    }

    @Test
    void badInputNamesItsOptionAndChangesNothing() throws IOException {
        json("create alice");

        for (String[] example : new String[][] {
            {"create Alice", "NAME: is neither a valid account name"},
            {"set alice", "has nothing to change"},
            {"set alice --fee 2", "'2' is not a percentage"},
            {"set alice --fee 2.555%", "at most two decimals"},
            {"set alice --fee 101%", "--fee: is more than 100%"},
            {"set alice --threshold 0.5", "Write coins with their ticker"},
            {"set alice --threshold 0", "--threshold: is 0"},
            {"set alice --schedule hourly", "'hourly' is not a schedule"},
            {"set alice --held maybe", "'maybe' is not a boolean"},
            {"set alice --pay-to " + HERS + "=90%", "--pay-to: has parts that add up to 90%"},
            {"set alice --pay-to " + HERS + " --pay-to " + HOSTS, "has no percentage"},
            {"set alice --pay-to " + HERS + "=50 --pay-to " + HOSTS + "=50", "has no percentage"},
            {"set alice --pay-to bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "Use an address of bitcoin-regtest"},
            {"set alice --coin DOGE --threshold 5", "has never merge-mined 'DOGE'"},
            {"settle alice --total -1", "--total: is -1"},
            {"resume --coin " + BTC, "covers every coin"},
            {"export --coin " + BTC, "covers every coin"},
            {"export --json", "an export is CSV"},
            {"import missing.csv", "missing.csv does not exist"}
        }) {
            assertFails(ExitCode.CONFIGURATION, example[1], example[0]);
        }
        assertFails(ExitCode.FAILURE, "there is no account 'alicia'", "set alicia --held true");
        assertFails(ExitCode.FAILURE, "already exists", "create alice --fee 1%");
        assertThat(json("show alice").path("version").asLong()).isOne();
    }

    @Test
    void aStoppedPoolsMergedCoinHasItsOwnPayoutsBalancesAndSuspension() throws IOException {
        Files.writeString(settings, Files.readString(settings) + """
                merged: [{ chain: %s, nodes: "%s", wallet: "%2$s", address: %s }]
                """.formatted(NAMECOIN, node.url(), HOSTS));
        json("create alice");
        append(MergedRecord.of(NAMECOIN, credit("alice", 700)));

        assertThat(json("settle alice --coin NMC --total 300").path("payable").asLong())
                .isEqualTo(400);
        assertThat(json("show alice --coin NMC").path("settled").asLong()).isEqualTo(300);
        assertThat(json("show alice").path("settled").asLong()).isZero();
        assertFails(ExitCode.CONFIGURATION, "pool's own address", "set alice --coin NMC --pay-to " + HOSTS);
        assertThat(json("set alice --coin NMC --pay-to " + HERS)
                        .at("/payouts/NMC/payTo/0/address")
                        .asText())
                .isEqualTo(HERS);

        List<String> export = lines("export");
        assertThat(export.get(0)).endsWith("pay to (NMC),threshold (NMC)");
        Path file = Files.writeString(
                directory.resolve("accounts.csv"), String.join("\n", export).replace(HERS + ",pool", HERS + ",2 NMC"));
        assertThat(json("import " + file).at("/changes/0/settings").toString())
                .isEqualTo(
                        "[{'column':'threshold (NMC)','before':'pool','after':'2.00000000 NMC'}]".replace('\'', '"'));

        append(MergedRecord.of(NAMECOIN, PaymentNoteRecord.restored(0)));
        assertThat(lines("resume --dry-run")).containsExactly("transfers: wasSuspended=true");
        assertThat(lines("resume")).containsExactly("transfers: wasSuspended=true");
        assertThat(lines("resume")).containsExactly("transfers: wasSuspended=false");
    }

    @Test
    void aRestoreSuspendsTransfersUntilTheyAreResumed() throws IOException {
        json("create alice --pay-to " + HERS);
        json("links owner alice");
        new DataCommands(data).copy("backup", directory);
        location = "--data=" + directory.resolve("restored");

        CommandRun restore = CommandRun.of(
                "restore",
                directory.resolve("backups").toString(),
                "--key",
                directory.resolve("key").toString(),
                location);

        assertThat(restore.err()).contains("are suspended", "account resume");
        assertThat(CommandRun.of("account", "resume", "--dry-run", location).err())
                .contains("would be revoked", "alice");
        CommandRun resume = CommandRun.of("account", "resume", location);
        assertThat(resume.out()).containsExactly("transfers: wasSuspended=true");
        assertThat(resume.err()).contains("were revoked", "alice", "account links owner");
        assertThat(lines("resume")).containsExactly("transfers: wasSuspended=false");
    }

    private static RecordView credit(String account, long amount) {
        return new CorrectionRecord().encode(LittleEndian.bytes(256), 0, amount, "chain", account, "test");
    }

    private void append(RecordView... records) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            List.of(records).forEach(journal::append);
            journal.flush();
        }
    }

    private CommandRun run(String arguments) {
        return CommandRun.of(Stream.concat(Stream.of(("account " + arguments).split(" ")), Stream.of(location))
                .toArray(String[]::new));
    }

    /** Returns the output of a successful command, with single spaces between the columns of tables. */
    private List<String> lines(String arguments) {
        CommandRun run = run(arguments);
        assertThat(run.exitCode()).as("%s: %s", arguments, run.err()).isZero();
        return run.out().stream().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private JsonNode json(String arguments) throws IOException {
        return new ObjectMapper().readTree(lines(arguments + " --json").get(0));
    }

    private void assertFails(int exitCode, String message, String arguments) {
        CommandRun run = run(arguments);
        assertThat(run.err()).as(arguments).contains(message);
        assertThat(run.exitCode()).as(arguments).isEqualTo(exitCode);
    }
}
