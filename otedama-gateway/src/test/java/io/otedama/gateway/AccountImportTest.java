package io.otedama.gateway;

import static io.otedama.gateway.CustomersRig.ok;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.chain.Target;
import io.otedama.gateway.csv.AccountImport;
import io.otedama.gateway.csv.CsvFile;
import io.otedama.operator.AccountEdit.OwnValue;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The export of accounts as CSV, and their import from files as spreadsheets save them. */
class AccountImportTest {
    private static final String HERS = FakeAddresses.of(11);
    private static final String HOSTS = FakeAddresses.of(12);

    /** The ledger knows the name veteran and the address {@link RigPool#ALICE}, which are not registered. */
    private final CustomersRig rig = new CustomersRig(
            accounts -> {},
            Map.of("veteran", 5L, RigPool.ALICE, 5L),
            gateway -> gateway.limits(GatewayRig.LIMITS.withTimeouts(Duration.ofMinutes(10), Duration.ofMinutes(10))));

    @AfterEach
    void stop() {
        rig.close();
    }

    private static String withAddresses(String text) {
        return text.replace("HERS", HERS).replace("HOSTS", HOSTS);
    }

    private HttpResponse<String> upload(String file, boolean isDryRun) {
        return rig.upload(rig.http.adminKey, withAddresses(file).getBytes(UTF_8), isDryRun);
    }

    private JsonNode imported(String file) {
        return ok(upload(file, false));
    }

    /** Returns the errors of a file, and checks that it has changed nothing. */
    private List<String> errors(String file) {
        long revision = rig.accounts.customers().revision();
        HttpResponse<String> response = upload(file, false);
        assertThat(response.statusCode()).as(response::body).isEqualTo(400);
        assertThat(rig.accounts.customers().revision()).isEqualTo(revision);
        return GatewayRig.json(response).get("errors").findValuesAsText("detail");
    }

    private static List<Integer> counts(JsonNode summary) {
        return Stream.of("created", "changed", "unchanged")
                .map(field -> summary.get(field).asInt())
                .toList();
    }

    private Account account(String name) {
        return rig.accounts.find(name).orElseThrow();
    }

    @Test
    void anExportHasNoFormulasOrNumbersAsNamesAndImportsWithoutChanges() {
        rig.accounts
                .putAll(Stream.of("00123", "1e5", "-a1", "true", "mar1", "1-2")
                        .map(Account::named)
                        .toList())
                .join();
        rig.accounts
                .putAll(List.of(
                        Account.named(RigPool.BOB).withFee(0).withHeld(true),
                        Account.named("zed")
                                .withFee(115)
                                .withSchedule(Schedule.WEEKLY)
                                .withClosed(true)
                                .withPayout(
                                        "BTC",
                                        Payout.to(HERS, 3333).and(HOSTS, 6667).withThreshold(112_500_000))))
                .join();

        String export = rig.export();

        assertThat(export.lines().map(line -> line.split(",", 2)[0]))
                .containsExactly("name", "'-a1", "'00123", "'1-2", "'1e5", RigPool.BOB, "'mar1", "'true", "zed");
        assertThat(export)
                .startsWith(
                        "name,version,fee,schedule,held,closed,pay to (BTC),threshold (BTC)\r\n'-a1,1,pool,every-run,no,no,none,pool\r\n")
                .contains("zed,1,1.15%,weekly,no,yes,", HERS + "=33.33%", ",1.12500000 BTC\r\n");
        assertThat(counts(imported(export))).containsExactly(0, 0, 8);
        assertThat(counts(imported(export.replace(',', ';')))).containsExactly(0, 0, 8);
        assertThat(errors(export.replace("'00123", "123")))
                .singleElement()
                .asString()
                .contains("line 3, column name: '123' is no account");
        assertThat(errors(export.replace("'1e5", "1.00E+05")))
                .singleElement()
                .asString()
                .contains("line 5, column name", "Format the column as text");
        assertThat(errors(export.replace("'-a1", "#NAME?")))
                .singleElement()
                .asString()
                .contains("line 2: begins with #");
    }

    @Test
    void filesAsSpreadsheetsSaveThemMeanTheSame() {
        String plain = withAddresses(
                "name,fee,pay to,threshold (BTC),held\nalice,3.5%,HERS=90.5% HOSTS=9.5%,0.00000546,yes\nbob,,,,\n");
        String german = plain.replace(',', ';')
                .replace('.', ',')
                .replace("%", "\u00a0%")
                .replace("\n", "\r\n");
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("BOM and CRLF", ("\ufeff" + plain.replace("\n", "\r\n")).getBytes(UTF_8));
        files.put("Unicode text", ("\ufeff" + plain.replace(',', '\t')).getBytes(UTF_16LE));
        files.put("big-endian", ("\ufeff" + plain).getBytes(UTF_16BE));
        files.put("Windows-1252, semicolons and decimal commas", german.getBytes(Charset.forName("windows-1252")));
        Map.of(
                        "sep line", "sep=;\r\n" + german,
                        "quotes", plain.replaceAll("[^,\n]+", "\"$0\""),
                        "quoted decimal commas",
                                plain.replaceAll("[^,\n]+", "\"$0\"").replace('.', ','),
                        "empty rows and columns", "\n,,,,\n" + plain.replace("\n", ",,\n,,,,,,\n\n"),
                        "CR without a last line ending", plain.strip().replace('\n', '\r'),
                        "formatted numbers",
                                plain.replace("3.5%", "3.50%")
                                        .replace("0.00000546", "5.46E-06")
                                        .replace("yes", "TRUE"),
                        "other headings",
                                plain.replace(
                                                "name,fee,pay to,threshold (BTC)",
                                                " Account , Fee (%),Pay_To [btc],Minimum payout")
                                        .replace("3.5%", "3.5")
                                        .replace("0.00000546", "0.00000546 btc"),
                        "a line break in a cell", plain.replaceAll("(\\w+=90.5%) (\\w+=9.5%)", "\"$1\n$2\""))
                .forEach((kind, text) -> files.put(kind, text.getBytes(UTF_8)));

        assertThat(counts(imported(plain))).containsExactly(2, 0, 0);

        assertThat(account("alice").feeBasisPoints()).isEqualTo(350);
        assertThat(account("alice").payout("BTC").threshold()).isEqualTo(546);
        assertThat(account("alice").payout("BTC").payTo())
                .containsExactlyInAnyOrder(new Payout.Part(HERS, 9050), new Payout.Part(HOSTS, 950));
        Account alice = account("alice");
        files.forEach((kind, file) -> {
            // A cell that was skipped would count as unchanged too.
            assertThat(new AccountImport(kind, file, "BTC")
                            .action()
                            .rows()
                            .get(0)
                            .edits())
                    .as(kind)
                    .isEqualTo(new AccountImport("plain", plain.getBytes(UTF_8), "BTC")
                            .action()
                            .rows()
                            .get(0)
                            .edits());
            assertThat(counts(ok(rig.upload(rig.http.adminKey, file, false))))
                    .as(kind)
                    .containsExactly(0, 0, 2);
        });
        assertThat(account("alice")).isEqualTo(alice);
    }

    @Test
    void aBadRowChangesNothingAndIsNamedWithItsColumnAndRemedy() {
        imported("name,fee\nalice,1%");
        for (String[] example : new String[][] {
            {"fee", "0.035", "'0.035' is not a percentage. Write it with a percent sign"},
            {"fee", "101%", "Write 0% to 100%"},
            {"fee", "1.2345%", "at most two decimals"},
            {"fee", "=A1*2", "does not begin with a number"},
            {"threshold", "500000", "Write it in coins with the ticker"},
            {"opening balance (BTC)", "500000", "could mean coins or base units"},
            {"opening balance", "25", "could mean coins or base units"},
            {"opening balance (BTC)", "-0.5", "is negative"},
            {"opening balance (BTC)", "5 USD", "is not an amount in BTC"},
            {"threshold (BTC)", "0", "is not above zero"},
            {"threshold (BTC)", "0.000000001", "more than 8 decimals"},
            {"threshold (BTC)", "5 LTC", "is not an amount in BTC"},
            {"threshold (DOGE)", "5", "is not a coin of this pool. Use BTC"},
            {"Pay to", "HERSx", "Use an address of"},
            {"pay to", "HERS HOSTS", "is neither an address nor a split"},
            {"pay to", "HERS=90%", "add up to 90%. Make them add up to 100%"},
            {"pay to", "HERS=50% HERS=50%", "is listed twice"},
            {"schedule", "hourly", "Write every-run, daily"},
            {"held", "WAHR", "Write yes or no"},
            {"version", "one", "is not a version"}
        }) {
            assertThat(errors("name," + example[0] + "\ngood,\n\nbob," + example[1]))
                    .singleElement()
                    .asString()
                    .contains("line 4, column " + example[0] + ": ", example[2]);
        }
        assertThat(errors(
                        "name,closed\nBob.rig,\ncarol,\ncarol,\nalice,yes\nveteran,\nchain,\n" + RigPool.BOB + ",yes"))
                .zipSatisfy(
                        List.of(
                                "line 2, column name: is neither a valid account name",
                                "line 4, column name: is the same account as in line 3",
                                "line 5, column name: 'alice' already exists with other settings",
                                "line 6, column name: 'veteran' is already in the ledger",
                                "line 7, column name: is an account of the pool",
                                "line 8, column closed: is set for an address"),
                        (error, expected) -> assertThat(error).contains(expected));
        Map.of(
                        "name,fee\n,1%",
                        "line 2, column name: is empty",
                        "name;threshold (BTC)\nbob;1.500",
                        "line 2, column threshold (BTC): '1.500' is ambiguous",
                        "name,fee\nbob,1%\n\"carol\"x,1%",
                        "is not a CSV file after line 2. Check its quotes",
                        "name,fees\nbob,1%",
                        "line 1 has the unknown column 'fees'",
                        "name,pay to,address (BTC)\nbob,,",
                        "line 1 has more than one column",
                        "bob,1%\ncarol,2%",
                        "line 1 has no column name",
                        "name,threshold (BTC)\nbob,1,5",
                        "line 2: '5' is in a column without a heading",
                        "PK\u0003\u0004\0",
                        "is not a text file. Save the sheet as CSV")
                .forEach((file, expected) ->
                        assertThat(errors(file)).singleElement().asString().contains(expected));
    }

    @Test
    void aWholeThresholdUnderATickerIsInCoinsAndWarnsIfItCouldBeBaseUnits() {
        String file = "name,threshold (BTC)\nalice,10000\nbob,10000 BTC\ncarol,2\ndave,10000.5\nerin,20000.00";

        for (boolean isDryRun : List.of(true, false)) {
            assertThat(ok(upload(file, isDryRun)).get("warnings"))
                    .map(JsonNode::asText)
                    .filteredOn(warning -> warning.contains("base units"))
                    .singleElement()
                    .asString()
                    .contains(": 10000.00000000 BTC (1000000000000 base units) in line 2, 20000.", "in line 6. ");
        }
        assertThat(account("alice").payout("BTC").threshold()).isEqualTo(1_000_000_000_000L);
        assertThat(imported(rig.export()).get("warnings").toString()).doesNotContain("base units");
    }

    @ParameterizedTest
    @CsvSource({"XEC, XEC", "BTC, NMC", "LTC, LTC"})
    void aWholeThresholdKeepsItsReleasedMeaningForEveryCoin(String primary, String ticker) {
        byte[] file = ("name,threshold (" + ticker + ")\nalice,10000").getBytes(UTF_8);

        assertThat(new AccountImport("file", file, primary)
                        .action()
                        .rows()
                        .get(0)
                        .edits())
                .last()
                .satisfies(edit -> assertThat(edit.threshold()).isEqualTo(new OwnValue(1_000_000_000_000L)));
    }

    @ParameterizedTest
    @CsvSource({"0.5 MXEC, false", "0.50000000 XEC, true", "0.5, true"})
    void anEcashAmountGetsAWarningUnlessItNamesItsUnit(String cell, boolean isWarned) {
        AccountImport file = new AccountImport("file", ("name,threshold (XEC)\nalice," + cell).getBytes(UTF_8), "XEC");

        assertThat(file.action().rows().get(0).edits().get(0).threshold()).isEqualTo(new OwnValue(50_000_000L));
        assertThat(file.warnings().toString().contains("1 MXEC is 1000000 XEC")).isEqualTo(isWarned);
    }

    @ParameterizedTest
    @CsvSource({"opening balance, 5000.25 XEC", "opening balance (XEC), 5000.25", "opening balance (xec), 5"})
    void anOpeningBalanceInXecIsRejected(String heading, String cell) {
        assertThatThrownBy(() -> ecashBalance(heading, cell)).hasMessageContaining("1 MXEC is 1000000 XEC");
    }

    @ParameterizedTest
    @CsvSource({"opening balance (XEC), 0.5 MXEC", "opening balance (MXEC), 0.5", "opening balance (XEC), 50000000 sat"
    })
    void anOpeningBalanceOfEcashMayNameItsUnitInTheCellOrHeading(String heading, String cell) {
        AccountImport file = ecashBalance(heading, cell);

        assertThat(file.action().rows().get(0).openingBalance()).isEqualTo(50_000_000L);
        assertThat(file.ledgerTicker()).isEqualTo("XEC");
        assertThat(file.warnings()).isEmpty();
    }

    private static AccountImport ecashBalance(String heading, String cell) {
        return new AccountImport("file", ("name," + heading + "\nalice," + cell).getBytes(UTF_8), "XEC");
    }

    @Test
    void aDryRunShowsWhatTheImportThenDoes() {
        imported("name,fee,pay to\nalice,1%,HERS\nbob,1%,HERS\ncarol,1%,HERS");
        String file =
                "name,version,fee,pay to,adopt\nnew,,2%,HERS,\nalice,1,pool,,\nbob,1,,HOSTS,\ncarol,1,,,\nveteran,,,HERS,yes";

        JsonNode preview = ok(upload(file, true));

        assertThat(rig.accounts.count()).isEqualTo(3);
        assertThat(counts(preview)).containsExactly(2, 2, 1);
        assertThat(preview.get("addressChanges").asInt()).isEqualTo(2);
        assertThat(preview.findValuesAsText("name")).containsExactly("bob", "veteran", "alice", "new");
        assertThat(preview.at("/changes/0/settings"))
                .hasToString(withAddresses("[{\"column\":\"pay to (BTC)\",\"before\":\"HERS\",\"after\":\"HOSTS\"}]"));
        assertThat(preview.at("/changes/0/delayedUntil/BTC").asLong()).isGreaterThan(System.currentTimeMillis());

        assertThat(imported(file).findValues("settings")).isEqualTo(preview.findValues("settings"));
        assertThat(account("alice"))
                .isEqualTo(Account.named("alice").withVersion(2).withPayout("BTC", Payout.to(HERS)));
        assertThat(Stream.of("alice", "bob", "new", "veteran")
                        .filter(name -> !rig.accounts.addressChanges(name).isEmpty()))
                .containsExactly("bob", "veteran");
    }

    @Test
    void anInterruptedImportCanBeRepeatedButAnOldFileUndoesNothing() {
        imported("name,pay to\nalice,HERS\nbob,HERS");
        String oldExport = rig.export();
        String firstRows = "name,version,pay to\nalice,1,HOSTS\nnew,,HERS\n";
        imported(firstRows);
        var delay = rig.accounts.addressChanges("alice");

        assertThat(counts(imported(firstRows + "bob,1,HOSTS\nnewer,,"))).containsExactly(1, 1, 2);

        assertThat(rig.accounts.addressChanges("alice")).isEqualTo(delay);
        assertThat(errors(oldExport))
                .hasSize(2)
                .allMatch(error -> error.contains("column version: is 1, but the account is now at version 2"));
    }

    @Test
    void namesThatDifferOnlyInCaseAreRejected() {
        assertThat(errors("name\nNova\nNOVA")).singleElement().asString().contains("is the same account as in line 2");
    }

    @Test
    void onlyTheOperatorIsToldOfTheWorkThatANewFeeAppliesTo() throws InterruptedException {
        imported("name\nacme");
        FakeMiner miner = rig.pool.connect("acme.rig");
        var job = rig.pool.frontEnd.ingress().currentJob();
        miner.submit(miner.solve(job, 1, Target.MAX, job.networkTarget()));
        byte[] file = "name,version,fee\nacme,1,5%".getBytes(UTF_8);
        String change = "{\"version\":1,\"feeBasisPoints\":500,\"dryRun\":true}";

        for (String key : List.of(rig.http.adminKey, rig.key("accounts:write"))) {
            assertThat(List.of(
                            rig.upload(key, file, true),
                            rig.http.send("PUT", CustomersRig.ACCOUNTS + "/acme", key, change)))
                    .map(response -> ok(response)
                            .path("warnings")
                            .toString()
                            .contains("work of acme: shares that would earn 100%"))
                    .containsOnly(key.equals(rig.http.adminKey));
        }
        assertThat(ok(rig.upload(rig.http.adminKey, file, false)).get("warnings"))
                .hasSize(1);
        assertThat(ok(rig.upload(rig.http.adminKey, file, false)).get("warnings"))
                .isEmpty();
    }

    @Test
    void aSignUpKeyCannotChangeAnAddressThatHasEarned() {
        String key = rig.key("accounts:write");
        byte[] file = ("name,fee\nnew,1%\n" + RigPool.ALICE + ",50%").getBytes(UTF_8);
        await().until(() -> rig.pool.store.account(RigPool.ALICE).isPresent());

        HttpResponse<String> response = rig.upload(key, file, false);

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body()).contains("line 3", "needs admin:write");
        assertThat(rig.accounts.count()).isZero();
        assertThat(counts(ok(rig.upload(rig.http.adminKey, file, false)))).containsExactly(2, 0, 0);
        assertThat(counts(ok(rig.upload(key, file, false)))).containsExactly(0, 0, 2);
    }

    @Test
    void unrelatedColumnsAreIgnoredButNoneThatMayBeAboutMoney() {
        JsonNode summary = imported("Company,name,E-mail address,Notes,threshold\nAcme Ltd,acme,a@acme.example,,0.005");

        assertThat(account("acme").payout("BTC").threshold()).isEqualTo(500_000);
        assertThat(summary.at("/warnings/0").asText()).endsWith("ignored: Company, E-mail address, Notes");
        for (String heading :
                List.of("Unpaid", "closing balance", "BTC address", "Commission", "treshold", "Due (BTC)")) {
            assertThat(errors("name," + heading + "\nbob,1"))
                    .singleElement()
                    .asString()
                    .contains("unknown column");
        }
    }

    @Test
    void anUnknownColumnWithAmountsIsRejectedWhateverItsHeading() {
        for (String file : List.of(
                "name;Guthaben\nbob;0,25",
                "name,Gebühr\nbob,3%",
                "name,BTC\nbob,1",
                "name,opening balance (BTC),Notes\nbob,1,25")) {
            assertThat(errors(file)).singleElement().asString().contains("looks like a setting or a balance");
        }
    }

    @Test
    void openingBalancesNeedTheOperatorAndAreNoEarningsInStatementsAndTheFeed() {
        String file = "\ufeffName;Opening balance (BTC)\r\nacme;0,25\r\nberg;4E-02\r\nnil;\r\n";
        for (boolean isDryRun : List.of(true, false)) {
            assertThat(rig.upload(rig.key("accounts:write"), file.getBytes(UTF_8), isDryRun)
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(errors(file.replace("0,25", "301")))
                .singleElement()
                .asString()
                .contains("nobody else is owed");
        assertThat(errors(file + "total;0,3")).singleElement().asString().contains("line 5", "looks like a total");
        assertThat(errors(file.replace("BTC", "DOGE")))
                .singleElement()
                .asString()
                .contains("a coin that this pool mines");
        assertThat(errors("name,fee,opening balance (DOGE)\nbob,,1"))
                .singleElement()
                .asString()
                .contains("a file of their own");

        JsonNode summary = imported(file);

        assertThat(summary.at("/openingBalances/total").asLong()).isEqualTo(29_000_000);
        assertThat(summary.at("/changes/0/settings/0/after").asText()).isEqualTo("0.25000000 BTC");
        assertThat(counts(imported(file))).containsExactly(0, 0, 3);
        assertThat(errors(file.replace("0,25", "0,26")))
                .singleElement()
                .asString()
                .contains("line 2, column Opening balance (BTC): is 0.26 BTC, but 'acme' already has");
        assertThat(ok(rig.http.admin("GET", "/api/v1/admin/ledger/feed?after=start", null))
                        .get("items"))
                .filteredOn(entry -> entry.path("reason").asText().equals("imported opening balance"))
                .extracting(entry -> entry.get("payable").asLong())
                .containsExactly(-29_000_000L, 25_000_000L, 4_000_000L);
        await().untilAsserted(() -> assertThat(rig.http
                        .admin("GET", "/api/v1/miners/acme/statement", null)
                        .body())
                .contains("IMPORTED_BALANCE", "\"credits\":0", "\"corrections\":25000000"));
    }

    @Test
    @Tag(Tags.SLOW)
    void aLargeFileNeedsTheScopeAndHasALimit() {
        byte[] large = ("name\nalice" + "\n".repeat(100_000)).getBytes(UTF_8);

        assertThat(rig.upload("nonsense", large, true).statusCode()).isEqualTo(401);
        assertThat(rig.upload(rig.key("admin:read"), large, true).statusCode()).isEqualTo(403);
        for (int i = 0; i < 3; i++) { // More than may be in progress at once.
            assertThat(counts(ok(rig.upload(rig.http.adminKey, large, true)))).containsExactly(1, 0, 0);
        }
        assertThat(rig.upload(rig.http.adminKey, new byte[CsvFile.MAX_BYTES], true)
                        .body())
                .contains("is not a text file");
        assertThat(rig.upload(rig.http.adminKey, new byte[CsvFile.MAX_BYTES + 1], true)
                        .statusCode())
                .isEqualTo(413);
        assertThat(rig.upload(rig.http.adminKey, new byte[CsvFile.MAX_BYTES + 100_000], true)
                        .body())
                .contains("must not exceed 16 MiB");
    }

    /** Ten times a large pool's 10,000 customers. */
    @Test
    @Tag(Tags.LONG)
    @Timeout(600)
    void theLargestFileIsImportedWholeOrNotAtAll() {
        String allButLast = IntStream.range(1, AccountImport.MAX_ROWS)
                .mapToObj(i -> "customer" + i + ",3.5%," + RigPool.BOB + "\r\n")
                .collect(Collectors.joining("", "name,fee,pay to\r\n", ""));

        assertThat(errors(allButLast + "last,,HERSx"))
                .singleElement()
                .asString()
                .contains("line 100001, column pay to");
        assertThat(errors(allButLast + "last,,\r\nextra,,"))
                .singleElement()
                .asString()
                .contains("more than 100000 rows. Split it");
        JsonNode summary = imported(allButLast + "last,,");

        assertThat(counts(summary)).containsExactly(AccountImport.MAX_ROWS, 0, 0);
        assertThat(summary.get("changes")).hasSize(AccountImport.MAX_LISTED);
        assertThat(counts(imported(rig.export()))).containsExactly(0, 0, AccountImport.MAX_ROWS);
    }
}
