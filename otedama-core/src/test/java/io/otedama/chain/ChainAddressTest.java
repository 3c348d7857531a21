package io.otedama.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.AddressException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests chains whose address formats differ from Bitcoin's. The CashAddr vectors are from its specification. */
class ChainAddressTest {
    static final List<Network> WITHOUT_SEGWIT =
            Network.known().stream().filter(n -> !n.rules().segwit()).toList();

    private static final Network CASH = Network.named("bitcoin-cash").orElseThrow();
    private static final Network DOGE = Network.named("dogecoin").orElseThrow();

    @ParameterizedTest
    @CsvSource({
        "1BpEi6DfDAUFd7GtittLSdBeYJvcoaVggu, bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a",
        "1KXrWXciRDZUpQwQmuM1DbwsKDLYAYsVLR, bitcoincash:qr95sy3j9xwd2ap32xkykttr4cvcu7as4y0qverfuy",
        "16w1D5WRVKJuZUsSRzdLp9w3YGcgoxDXb, bitcoincash:qqq3728yw0y47sqn6l2na30mcw6zm78dzqre909m2r",
        "3CWFddi6m4ndiGyKqzYvsFYagqDLPVMTzC, bitcoincash:ppm2qsznhks23z7629mms6s4cwef74vcwvn0h829pq",
        "3LDsS579y7sruadqu11beEJoTjdFiFCdX4, bitcoincash:pr95sy3j9xwd2ap32xkykttr4cvcu7as4yc93ky28e",
        "31nwvkZwyPdgzjBJZXfDmSWsC4ZLKpYyUw, bitcoincash:pqq3728yw0y47sqn6l2na30mcw6zm78dzq5ucqzc37",
    })
    void legacyAndCashaddrFormsAreSameAddress(String legacy, String cashaddr) {
        String name = cashaddr.substring(cashaddr.indexOf(':') + 1);
        for (String spelling : List.of(legacy, cashaddr, name, cashaddr.toUpperCase(Locale.ROOT))) {
            Address address = Address.parse(spelling, CASH);
            assertThat(address.canonical()).isEqualTo(name);
            assertThat(address.script())
                    .isEqualTo(Address.parse(legacy, Network.BITCOIN).script());
        }
    }

    /** Vectors of Bitcoin ABC, modules/ecashaddrjs/test/cashaddr.test.ts. */
    @ParameterizedTest
    @CsvSource({
        "ecash:qpm2qsznhks23z7629mms6s4cwef74vcwva87rkuu2, 76a91476a04053bda0a88bda5177b86a15c3b29f55987388ac",
        "qr95sy3j9xwd2ap32xkykttr4cvcu7as4ykdcjcn6n, 76a914cb481232299cd5743151ac4b2d63ae198e7bb0a988ac",
        "ecash:pqq3728yw0y47sqn6l2na30mcw6zm78dzqd3vtezhf, a914011f28e473c95f4013d7d53ec5fbc3b42df8ed1087",
    })
    void parsesEcashAddresses(String address, String script) {
        Network ecash = Network.named("ecash").orElseThrow();
        assertThat(Hex.encode(Address.parse(address, ecash).script())).isEqualTo(script);
        assertThat(Address.isValid(address, CASH)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6b, 'character 54, ''b'', does not occur'",
        "bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6q, checksum is wrong",
        "qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6q, checksum is wrong",
        "bchtest:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a, its prefix is 'bchtest'",
        "bitcoincash:Qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a, mixes upper and lower case",
        "bitcoincash:qqqq, wrong length",
        "bitcoincash:qh3krj5607v3qlqh5c3wq3lrw3wnuxw0sp8dv0zugrrt5a3kj6ucysfz8kxwv2k53krr7n933jfsunqex2w82sl, type is not"
                + " supported",
        "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4, belongs to bitcoin",
    })
    void rejectsInvalidBitcoinCashAddresses(String address, String reason) {
        assertThatThrownBy(() -> Address.parse(address, CASH))
                .isInstanceOf(AddressException.class)
                .hasMessageContaining(reason)
                .hasMessageEndingWith(
                        address.startsWith("bitcoincash:")
                                ? "this pool mines bitcoin-cash"
                                : "use an address that starts with bitcoincash:…");
    }

    /** Vectors of Bitcoin Cash Node, cashaddr_token_types.json. */
    @Test
    void tokenAwareCashaddrPaysSameScript() {
        String plain = "qr6m7j9njldwwzlg9v7v53unlr4jkmx6eylep8ekg2";
        assertThat(Address.parse("bitcoincash:zr6m7j9njldwwzlg9v7v53unlr4jkmx6eycnjehshe", CASH)
                        .canonical())
                .isEqualTo(plain);
        assertThat(Hex.encode(Address.parse(plain, CASH).script()))
                .isEqualTo("76a914f5bf48b397dae70be82b3cca4793f8eb2b6cdac988ac");
    }

    @ParameterizedTest
    @FieldSource("WITHOUT_SEGWIT")
    void withoutSegwitThereAreNoWitnessAddresses(Network network) {
        byte[] hash = SeededRandom.forTest(ChainAddressTest.class).bytes(20);
        String keyHash = AddressText.base58(network.p2pkhVersion(), hash);
        assertThat(Hex.encode(Address.parse(keyHash, network).script()))
                .isEqualTo("76a914" + Hex.encode(hash) + "88ac");
        for (int version : network.p2shVersions()) {
            String scriptHash = AddressText.base58(version, hash);
            assertThat(Hex.encode(Address.parse(scriptHash, network).script()))
                    .isEqualTo("a914" + Hex.encode(hash) + "87");
        }
        for (Network other : AddressTest.NETWORKS) {
            assertThat(Address.isValid(AddressText.segwit(other.bech32Prefix(), 0, hash), network))
                    .isFalse();
        }
    }

    @Test
    void errorNamesCoinOfForeignAddress() {
        assertThatThrownBy(() -> Address.parse("1BpEi6DfDAUFd7GtittLSdBeYJvcoaVggu", DOGE))
                .hasMessage(
                        "address 1BpEi6DfDAUFd7GtittLSdBeYJvcoaVggu belongs to bitcoin or bitcoin-cash, this pool mines"
                                + " dogecoin: use an address that starts with D…");
        assertThatThrownBy(() -> Address.parse("qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a", DOGE))
                .hasMessageContaining("belongs to bitcoin-cash, this pool");
    }

    /** A valid Base58 address can begin with the prefix of a witness address. */
    @Test
    void base58AddressIsNeverMistakenForWitnessAddress() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        assertThat(Hex.encode(Address.parse("NC11CEne7Hm2n91BTU5TP98Pb1zsi8nVfc", namecoin)
                        .script()))
                .isEqualTo("76a914a932c0000000000000000000000000000000000088ac");
        assertThat(Address.isValid("DGB1BzCGRWJc4hXesw9KQim4eJ1Z3qT3ss", DOGE)).isTrue();
    }
}
