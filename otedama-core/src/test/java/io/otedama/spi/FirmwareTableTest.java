package io.otedama.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.spi.Firmware.Rolling;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the built-in firmware table and the rows that an operator adds to it. */
class FirmwareTableTest {
    private static final String ROW = "acme/ | 3000 | sha256d:64,scrypt:8 | - | unasked | 6 | ended | measured";

    @TempDir
    Path directory;

    private FirmwareTable tableWith(String... lines) throws IOException {
        Path file = Files.write(directory.resolve("firmware.txt"), List.of(lines));
        return FirmwareTable.builtIn("sha256d", null).overriddenBy(file, "sha256d", null);
    }

    @Test
    void everyBuiltInRowCitesItsSource() {
        assertThat(FirmwareTable.builtIn("sha256d", null).rows())
                .hasSizeGreaterThan(10)
                .allSatisfy(row -> assertThat(row.source()).isNotBlank())
                .extracting(Firmware::userAgent)
                .contains("nicehash/", "miningrigrentals", "nerdminer", "bitaxe");
    }

    @Test
    void difficultiesDependOnAlgorithm() {
        FirmwareTable bitcoin = FirmwareTable.builtIn("sha256d", null);
        assertThat(bitcoin.of("NiceHash/1.0.0").lowest()).isEqualTo(Difficulty.of(524_288));
        assertThat(bitcoin.of("bfgminer/5.5.0").lowest()).isNull();
        FirmwareTable litecoin = FirmwareTable.builtIn("scrypt", null);
        assertThat(litecoin.of("NiceHash/1.0.0").lowest()).isEqualTo(Difficulty.of(524_288));
        assertThat(litecoin.of("NiceHash/1.0.0").first()).isEqualTo(Difficulty.of(524_288));
        assertThat(litecoin.of("bfgminer/5.5.0").lowest()).isEqualTo(Difficulty.of(16));
    }

    @ParameterizedTest
    @CsvSource({
        "NMMiner/v1.8.26, 0.0001",
        "Nerd-NMMiner/v1.8.26, 0.0001",
        "Nerd Miner/v1.8.26, 0.0001",
        "ForgeMiner, 0.0001",
        "JingleMiner, 0.0001",
        "MvIiIaX_Nerd, 0.0001",
        "NerdAxe/BM1366/v1.0.37, 64",
        "NerdAxe/BM1373/v1.1, 512",
        "NerdAxeGaia/BM1373, 512",
        "Q1373/BM1373, 1024"
    })
    void devicesGetTheMinimumOfTheirBoard(String userAgent, String lowest) {
        assertThat(FirmwareTable.builtIn("sha256d", null).of(userAgent).lowest())
                .isEqualTo(Difficulty.of(lowest));
    }

    @Test
    void rowForExtendedChannelsAppliesOnlyThere() throws IOException {
        FirmwareTable table = tableWith("Extended: Acme | 250 | - | - | no | 1 | asked | mine");
        assertThat(table.of("acme/1", true).clientClass().maxCoinbaseBytes()).isEqualTo(250);
        assertThat(table.of("acme/1")).isSameAs(Firmware.UNKNOWN);
        assertThat(table.of("bitaxe/BM1370", true).clientClass().maxCoinbaseBytes())
                .isEqualTo(750);
        assertThat(table.of("bitaxe/BM1370").clientClass().maxCoinbaseBytes()).isEqualTo(6500);

        FirmwareTable upgraded = tableWith("bitaxe | 6500 | - | - | no | 1 | asked | mine");
        assertThat(upgraded.of("bitaxe/BM1370", true).clientClass().maxCoinbaseBytes())
                .isEqualTo(6500);
        assertThatThrownBy(() -> tableWith("extended: | 250 | - | - | no | 1 | asked | mine"))
                .hasMessageContaining("names no user agent");
    }

    @Test
    void noRowGoesBelowConfiguredMinimum() {
        FirmwareTable table = FirmwareTable.builtIn("sha256d", Difficulty.of(2));
        assertThat(table.of("NerdMinerV2/1.8").lowest()).isEqualTo(Difficulty.of(2));
        assertThat(table.of("NiceHash/1.0.0").lowest()).isEqualTo(Difficulty.of(524_288));
    }

    @Test
    void operatorRowsOverrideBuiltInRows() throws IOException {
        FirmwareTable table = tableWith("# mine", "", ROW, "bit | 600 | - | - | no | 1 | asked | mine");
        Firmware acme = table.of("ACME/7 rev b");
        assertThat(acme.clientClass()).isEqualTo(ClientClass.ANTMINER_S21);
        assertThat(acme.lowest()).isEqualTo(Difficulty.of(64));
        assertThat(acme.rolling()).isEqualTo(Rolling.UNASKED);
        assertThat(acme.reconnectsWhenAsked()).isFalse();
        assertThat(table.of("bitaxe/BM1370").clientClass()).isEqualTo(ClientClass.NICEHASH);
        assertThat(table.of("whatsminer/v1").clientClass()).isEqualTo(ClientClass.WHATSMINER);
        assertThat(table.of("other")).isSameAs(Firmware.UNKNOWN);
    }

    @Test
    void firmwareWithFixedExtranonce2SizeIsAssignedThatSize() throws IOException {
        FirmwareTable table = tableWith(
                "acme | 600 | - | - | no | Only 4 | asked | mine", "beta | 600 | - | - | no | 4 | asked | mine");
        assertThat(table.of("acme/1").extranonce2Bytes(8)).isEqualTo(4);
        assertThat(table.of("beta/1").extranonce2Bytes(8)).isEqualTo(8);
    }

    /** Covers a byte order mark, CRLF line endings, upper case, and tabs from a spreadsheet. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void parsesFileSavedOnWindows(String charset) throws IOException {
        String text = "\ufeff# mine\r\nAcme Rig/\t3000\tSHA256D: 64\t-\tUnasked\t4\tEnded\tm\u00fcller\r\n"
                + "Beta | 600 |\u00a0- | -\t| NO | 1 | Asked | mine\r\n\r\n";
        Path file = Files.write(directory.resolve("windows.txt"), text.getBytes(Charset.forName(charset)));
        assertThat(FirmwareTable.problems(file)).isEmpty();
        FirmwareTable table = FirmwareTable.load(file, "sha256d", null);
        assertThat(table.of("acme rig/2").lowest()).isEqualTo(Difficulty.of(64));
        assertThat(table.of("acme rig/2").reconnectsWhenAsked()).isFalse();
        assertThat(table.of("beta").clientClass()).isEqualTo(ClientClass.NICEHASH);
    }

    @Test
    void reportsEveryInvalidLine() throws IOException {
        Path file = Files.writeString(directory.resolve("wrong.txt"), "a | 1\n\nb | 2\n");
        assertThat(FirmwareTable.problems(file))
                .extracting(ConfigProblem::key)
                .containsExactly(file + " line 1", file + " line 3");
    }

    @Test
    void errorNamesMissingFile() {
        Path file = directory.resolve("none.txt");
        assertThatThrownBy(() -> FirmwareTable.sizesOnly().overriddenBy(file, "sha256d", null))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("none.txt")
                .hasMessageContaining("-Dotedama.firmware=FILE");
    }

    @ParameterizedTest
    @CsvSource({"~/no-such-rows.txt, no-such-rows.txt: does not exist", "ro\0ws, otedama.firmware: is not a path"})
    void systemPropertyAcceptsPathsAsUsersTypeThem(String typed, String message) {
        System.setProperty(FirmwareTable.PROPERTY, typed);
        try {
            assertThatThrownBy(() -> FirmwareTable.load("sha256d", null))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining(message)
                    .hasMessageNotContaining("~");
        } finally {
            System.clearProperty(FirmwareTable.PROPERTY);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "acme/ | 3000; has 2 columns of 8",
                "* | 3000 | - | - | no | 4 | asked | x; names no user agent",
                "acme | 249 | - | - | no | 4 | asked | x; coinbase is '249'",
                "acme | 3 KB | - | - | no | 4 | asked | x; coinbase is '3 KB'",
                "acme | 3000 | 64 | - | no | 4 | asked | x; difficulty is '64'",
                "acme | 3000 | - | sha256d:0 | no | 4 | asked | x; difficulty is 'sha256d:0'",
                "acme | 3000 | - | - | maybe | 4 | asked | x; version rolling is 'maybe'",
                "acme | 3000 | - | - | no | 9 | asked | x; extranonce2 is '9'",
                "acme | 3000 | - | - | no | only 9 | asked | x; extranonce2 is '9'",
                "acme | 3000 | - | - | no | 4 | never | x; reconnects is 'never'",
            })
    void parseErrorIncludesLineNumber(String row, String problem) {
        assertThatThrownBy(() -> tableWith("# mine", row))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("firmware.txt line 2")
                .hasMessageContaining(problem);
    }
}
