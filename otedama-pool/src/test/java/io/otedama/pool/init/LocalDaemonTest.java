package io.otedama.pool.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code init} concludes from a daemon's files. Nothing here opens a connection. */
class LocalDaemonTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bitcoin  | server=1                                                       | 127.0.0.1:8332
            bitcoin  | rpcport = 1000 # mine;rpcport=2000                             | 127.0.0.1:1000
            bitcoin  | rpcport=1000;[main];rpcport=2000;[test];rpcport=3000           | 127.0.0.1:2000
            bitcoin  | regtest=1;rpcport=2000;regtest.rpcport=3000;[regtest];rpcport=4000 | 127.0.0.1:3000
            bitcoin  | regtest=1;rpcport=2000                                         | 127.0.0.1:18443
            bitcoin  | chain=testnet4                                                 | 127.0.0.1:48332
            bitcoin  | chain=testnet5                                                 | 127.0.0.1:18352
            bitcoin  | testnet5=1                                                     | 127.0.0.1:18352
            bitcoin  | signet=1;signetchallenge=51                                    | 127.0.0.1:38332
            bitcoin  | testnet=1;testnet=0                                            | 127.0.0.1:8332
            bitcoin  | testnet=true                                                   | 127.0.0.1:8332
            bitcoin  | testnet=1;notestnet=1                                          | 127.0.0.1:8332
            bitcoin  | [test];testnet=1;rpcport=1000                                  | 127.0.0.1:8332
            bitcoin  | [mainnet];rpcport=1000                                         | 127.0.0.1:8332
            bitcoin  | rpcbind=192.0.2.7                                              | 127.0.0.1:8332
            bitcoin  | rpcallowip=192.0.2.0/24;rpcbind=192.0.2.7                      | 192.0.2.7:8332
            bitcoin  | rpcallowip=192.0.2.0/24;rpcbind=192.0.2.7;rpcbind=0.0.0.0:1000 | 127.0.0.1:1000
            bitcoin  | rpcallowip=::1;rpcbind=::                                      | [::1]:8332
            bitcoin  | rpcallowip=::1;rpcbind=[::1]:1000                              | [::1]:1000
            bitcoin  | rpcconnect=192.0.2.7                                           | 127.0.0.1:8332
            litecoin | testnet=1                                                      | 127.0.0.1:19332
            dogecoin | regtest=1;rpcport=2000                                         | 127.0.0.1:2000
            """)
    void theRpcAddressFollowsTheDaemonsRules(String coin, String lines, String address) throws IOException {
        write(coin + ".conf", lines);

        assertThat(daemon(coin).url()).contains("http://" + address);
    }

    @ParameterizedTest
    @CsvSource({
        "node, litecoin.conf, server=1, 9332",
        "node, dogecoin.conf, server=1, 22555",
        ".litecoin, notes.txt, none, 9332",
        "node, bells.conf, rpcport=1000, 1000",
        "node, extra.conf, server=1, 8332"
    })
    void bitcoinPidFileIsLastResortForIdentifyingDaemon(String name, String file, String line, int port)
            throws IOException {
        Path data = Files.createDirectory(directory.resolve(name));
        Files.writeString(data.resolve(file), line);
        Files.writeString(data.resolve("bitcoind.pid"), "1");

        List<LocalDaemon> daemons =
                LocalDaemon.of(Installation.fromOptions(data, null, new UserAccount("Linux", directory, Map.of())));

        assertThat(daemons).singleElement().satisfies(daemon -> {
            assertThat(daemon.url()).contains("http://127.0.0.1:" + port);
            assertThat(daemon.seemsRunning()).isTrue();
        });
    }

    @Test
    void parsesConfigFileSavedOnWindows() throws IOException {
        String text = "\ufeffrpcport=1000\r\n\r\n\trpcuser=me \r\nrpcpassword=a=b c\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(directory.resolve("bitcoin.conf"), text, charset);

            LocalDaemon daemon = daemon("bitcoin");

            assertThat(daemon.url()).contains("http://127.0.0.1:1000");
            assertThat(daemon.logins("url")).containsExactly(RpcLogin.of("url", "me", "a=b c"));
            assertThat(daemon.warnings()).singleElement().asString().contains("byte order mark");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"rpcpassword=\"secret\"", "-rpcpassword=secret", "rpcpassword secret", "[mainnet]"})
    void aLikelyMistakeIsReportedByLineWithoutItsValue(String line) throws IOException {
        write("bitcoin.conf", "server=1;" + line);

        assertThat(daemon("bitcoin").warnings())
                .singleElement()
                .asString()
                .contains("line 2")
                .doesNotContain("secret");
    }

    @Test
    void includedFilesAreReadAfterMainFileAndNotRecursively() throws IOException {
        write("bitcoin.conf", "includeconf=rpc.conf;rpcuser=first;includeconf=gone.conf;[test];includeconf=test.conf");
        write("rpc.conf", "rpcuser=second;rpcpassword=secret;includeconf=nested.conf");
        write("nested.conf", "rpcport=1000");
        write("test.conf", "rpcport=2000");

        LocalDaemon daemon = daemon("bitcoin");

        assertThat(daemon.url()).contains("http://127.0.0.1:8332");
        assertThat(daemon.logins("url")).containsExactly(RpcLogin.of("url", "first", "secret"));
        assertThat(daemon.warnings()).singleElement().asString().contains("gone.conf");
    }

    @Test
    void cookieIsInNetworkFolderOfRelocatedDataDirectory() throws IOException {
        Path moved = directory.resolve("other disk");
        write("litecoin.conf", "datadir=" + moved + ";testnet=1;rpccookiefile=auth/cookie");

        assertThat(daemon("litecoin").cookie()).isEqualTo(moved.resolve("testnet4/auth/cookie"));
    }

    @ParameterizedTest
    @CsvSource({"testnet5, 18352", "signet, 38332", "signet_54d26fbd, 38332"})
    void cookieOfARehearsalNetworkIsFound(String folder, int port) throws IOException {
        Files.createDirectories(directory.resolve("signet_54d26fbd/blocks"));
        write(folder + "/.cookie", "__cookie__:secret");

        assertThat(daemon("bitcoin").cookie()).isEqualTo(directory.resolve(folder + "/.cookie"));
        assertThat(daemon("bitcoin").url()).contains("http://127.0.0.1:" + port);
    }

    @Test
    void cookieRevealsNetworkChosenOnCommandLine() throws IOException {
        write("regtest/.cookie", "__cookie__:secret");

        assertThat(daemon("bitcoin").url()).contains("http://127.0.0.1:18443");
    }

    /** The hash is HMAC-SHA256 test case 2 of RFC 4231. */
    @Test
    void aPasswordIsMatchedToItsRpcauthUser() throws IOException {
        write(
                "bitcoin.conf",
                "rpcauth=other:salt$" + "0".repeat(64)
                        + ";rpcauth=pool:Jefe$5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");

        assertThat(daemon("bitcoin").userWithPassword("what do ya want for nothing?"))
                .contains("pool");
        assertThat(daemon("bitcoin").userWithPassword("wrong")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, .litecoin",
        "Linux, snap/bitcoin-core/common/.bitcoin",
        "FreeBSD, .dashcore",
        "Mac OS X, Library/Application Support/Bitcoin",
        "Windows 11, AppData/Local/Bitcoin",
        "Windows 10, AppData/Roaming/Dogecoin"
    })
    void defaultDirectoriesDependOnOperatingSystem(String system, String place) throws IOException {
        Path data = Files.createDirectories(directory.resolve(place));

        assertThat(new UserAccount(system, directory, Map.of()).installations())
                .extracting(Installation::directory)
                .containsExactly(data);
    }

    @ParameterizedTest
    @CsvSource({
        "tcp://0.0.0.0:28332, 127.0.0.1:8332, tcp://127.0.0.1:28332",
        "tcp://*:28332, node.example:8332, tcp://node.example:28332",
        "tcp://127.0.0.1:28332, node.example:8332,",
        "unix:/run/zmq, 127.0.0.1:8332,"
    })
    void zmqIsUsedWhereThisHostCanReachIt(String published, String node, String expected) {
        assertThat(NodeSearch.reachableZmq(List.of(published), node)).isEqualTo(expected);
    }

    @Test
    void theLanAddressIsNotThatOfAContainerBridge() throws IOException {
        Stream.Builder<LanAddresses.InterfaceAddress> all = Stream.builder();
        for (String one : List.of("lo 127.0.0.1", "docker0 172.17.0.1", "eth1 203.0.113.5", "wlan0 192.168.1.10")) {
            String[] parts = one.split(" ", -1);
            all.add(new LanAddresses.InterfaceAddress(parts[0], InetAddress.getByName(parts[1])));
        }

        assertThat(LanAddresses.rank(all.build().toList()))
                .extracting(InetAddress::getHostAddress)
                .containsExactly("192.168.1.10", "203.0.113.5");
    }

    private LocalDaemon daemon(String coin) {
        List<LocalDaemon> all = LocalDaemon.of(new Installation(DaemonKind.ofConfigFile(coin + ".conf"), directory));
        assertThat(all).hasSize(1);
        return all.get(0);
    }

    private void write(String name, String lines) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), lines.replace(';', '\n'));
    }
}
