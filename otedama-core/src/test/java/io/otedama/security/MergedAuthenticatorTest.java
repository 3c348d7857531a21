package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.Admission.Refused;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MergedAuthenticatorTest {
    private static final String PRIMARY_ADDRESS = "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9";
    private static final String DOGE = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";

    private final MergedAuthenticator authenticator =
            new MergedAuthenticator(new AddressAuthenticator(Network.LITECOIN), chains());

    private static Map<String, Network> chains() {
        Map<String, Network> chains = new LinkedHashMap<>();
        chains.put("DOGE", Network.named("dogecoin").orElseThrow());
        chains.put("PEP", Network.named("pepecoin").orElseThrow());
        return chains;
    }

    private String workerName(String user, String password) {
        Admission admission = authenticator.admit(user, password);
        assertThat(admission).isInstanceOf(Admitted.class);
        return ((Admitted) admission).worker();
    }

    @ParameterizedTest
    @CsvSource({
        "litecoin, ' " + PRIMARY_ADDRESS + "'",
        "litecoin, '  " + PRIMARY_ADDRESS + ".rig '",
        "litecoin, ' " + PRIMARY_ADDRESS + "_rig'",
        "bitcoin-cash, bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a.rig",
        "bitcoin-cash, ' bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a'",
    })
    void primaryAddressIsNeverParsedAsOption(String chain, String user) {
        AddressAuthenticator own = new AddressAuthenticator(Network.named(chain).orElseThrow());
        assertThat(new MergedAuthenticator(own, Map.of(), true).admit(user, "x"))
                .isInstanceOf(Admitted.class)
                .isEqualTo(own.admit(user, "x"));
    }

    @Test
    void mergedAddressBecomesPartOfWorkerName() {
        String rig = PRIMARY_ADDRESS + ".rig.DOGE=" + DOGE;
        assertThat(workerName(PRIMARY_ADDRESS + ".rig", "DOGE=" + DOGE)).isEqualTo(rig);
        assertThat(workerName(PRIMARY_ADDRESS + ".rig", "d=64; doge = " + DOGE + " ,x"))
                .isEqualTo(rig);
        assertThat(workerName(PRIMARY_ADDRESS + ".rig", "dogecoin=" + DOGE))
                .as("by the chain's name")
                .isEqualTo(rig);
        assertThat(workerName(PRIMARY_ADDRESS + ".DOGE=" + DOGE + ".rig", "x"))
                .as("over Stratum V2")
                .isEqualTo(rig);
        assertThat(workerName(PRIMARY_ADDRESS + ".dogecoin=" + DOGE + ".rig", "x"))
                .as("in small letters")
                .isEqualTo(rig);
        assertThat(workerName(PRIMARY_ADDRESS + "_rig.DOGE=" + DOGE, "x"))
                .as("with the underscore of ckpool")
                .isEqualTo(rig);
        for (String password :
                new String[] {"x DOGE=%s", "d=64 doge=%s", "DOGE=%s d=64", "DOGE=%s x", "x  doge = %s"}) {
            assertThat(workerName(PRIMARY_ADDRESS + ".rig", password.formatted(DOGE)))
                    .as(password)
                    .isEqualTo(rig);
        }
        assertThat(MergedName.account(rig, "DOGE")).isEqualTo(DOGE);
        assertThat(MergedName.account(rig, "PEP")).isEmpty();
    }

    /** In Stratum V2 all addresses go into the user name, which is limited to 255 characters. */
    @Test
    void userNameFitsAddressesForFourChains() {
        Map<String, Network> four = chains();
        four.put("BEL", Network.named("bells").orElseThrow());
        four.put("LKY", Network.named("luckycoin").orElseThrow());
        MergedAuthenticator many = new MergedAuthenticator(new AddressAuthenticator(Network.LITECOIN), four);
        byte[] script = Hex.decode("76a914751e76e8199196d454941c45d1b3a323f1433bd688ac");
        StringBuilder all = new StringBuilder();
        four.forEach((ticker, chain) -> all.append('.')
                .append(ticker)
                .append('=')
                .append(Address.ofScript(script, chain).orElseThrow()));
        String rig = PRIMARY_ADDRESS + ".rig1" + all;
        assertThat(rig).hasSizeBetween(200, many.maxNameChars());
        assertThat(((Admitted) many.admit(rig, "")).worker()).isEqualTo(rig);
        assertThat(((Admitted) many.admit(
                                PRIMARY_ADDRESS + ".rig1", all.substring(1).replace('.', ',')))
                        .worker())
                .isEqualTo(rig);
        assertThat(((Refused) many.admit("n".repeat(128), "x")).reason()).contains("at most 127 characters");
        assertThat(((Refused) many.admit(
                                PRIMARY_ADDRESS + "." + "r".repeat(80),
                                all.substring(1).replace('.', ',')))
                        .reason())
                .contains("more than 255 characters: use a shorter worker name");
    }

    /** These are the formats that miners use with other pools. */
    @Test
    void bareAddressIsAssignedToItsChain() {
        String rig = PRIMARY_ADDRESS + ".rig.DOGE=" + DOGE;
        for (String password :
                new String[] {"%s", "x,%s", "x %s", "d=64 %s", "%s;d=64", "DOGE:%s", "doge %s", "d=5, doge: %s"}) {
            assertThat(workerName(PRIMARY_ADDRESS + ".rig", password.formatted(DOGE)))
                    .as(password)
                    .isEqualTo(rig);
        }
        for (String user : new String[] {
            "%s.%s.rig",
            "%s,%s.rig",
            "%s.rig.%s",
            "%s_%s_rig",
            "%s/%s.rig",
            "%s+%s.rig",
            "%s,DOGE=%s.rig",
            "%s.doge:%s.rig"
        }) {
            assertThat(workerName(user.formatted(PRIMARY_ADDRESS, DOGE), "x"))
                    .as(user)
                    .isEqualTo(rig);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', %s", "'', 'x,%s'", ".%s.rig, x"})
    void rejectsMistypedAddressAndShowsExpectedFormat(String user, String password) {
        String mistyped = DOGE.replace("party", "porty");
        Admission admission =
                withoutSecrets().admit(PRIMARY_ADDRESS + user.formatted(mistyped), password.formatted(mistyped));
        assertThat(((Refused) admission).reason()).startsWith("DOGE=" + mistyped + ": ");
    }

    private static MinerAuthenticator withoutSecrets() {
        return new MergedAuthenticator(new AddressAuthenticator(Network.LITECOIN), chains(), true);
    }

    /** Returns the login remark without the part about coins that have no address. */
    private static String remark(String user, String password) {
        String remark = ((Admitted) withoutSecrets().admit(user, password)).remark();
        assertThat(remark).contains("you have no address for ");
        return remark.replaceFirst("(^|; )you have no address for .*", "");
    }

    @Test
    void loginRemarkListsCoinsWithoutAddress() {
        Network pepecoin = chains().get("PEP");
        byte[] script = Hex.decode("76a914" + "00".repeat(20) + "88ac");
        String pep = Address.ofScript(script, pepecoin).orElseThrow().toString();
        assertThat(remarkOf(authenticator, "x"))
                .isEqualTo(
                        "you have no address for DOGE, PEP and earn no merged-mining rewards there: write DOGE=ADDRESS into the"
                                + " password or the user name");
        assertThat(remarkOf(withoutSecrets(), "DOGE=" + DOGE))
                .isEqualTo(
                        "you have no address for PEP and earn no merged-mining rewards there: write PEP=ADDRESS into the password or"
                                + " the user name");
        assertThat(remarkOf(authenticator, "DOGE=" + DOGE + ",PEP=" + pep)).isEmpty();
    }

    private static String remarkOf(MinerAuthenticator authenticator, String password) {
        return ((Admitted) authenticator.admit(PRIMARY_ADDRESS, password)).remark();
    }

    @Test
    void loginRemarkListsUnrecognizedOptions() {
        String formatHint = "; the password can hold d=, sd=, md=, DOGE=ADDRESS, PEP=ADDRESS";
        assertThat(remark(PRIMARY_ADDRESS, "c=LTC,d=5")).isEqualTo("not understood: c=" + formatHint);
        assertThat(remark(PRIMARY_ADDRESS, "BTC=bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"))
                .isEqualTo("not understood: btc=" + formatHint);
        assertThat(remark(PRIMARY_ADDRESS, "x 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"))
                .isEqualTo("not understood: 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2" + formatHint);
        assertThat(remark(PRIMARY_ADDRESS + ".1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", "x"))
                .isEqualTo("not understood: 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2" + formatHint);
        for (String password :
                new String[] {"", "x", "123", "d=5", "doge=" + DOGE, "bob:secret", "aGVsbG8gd29ybGQhIQ=="}) {
            assertThat(remark(PRIMARY_ADDRESS + ".rig.id=5", password))
                    .as(password)
                    .isEmpty();
        }
    }

    /** An application with its own logins may have secrets in its passwords. */
    @Test
    void possibleSecretInPasswordIsNeitherParsedNorEchoed() {
        String secret = DOGE.replace("party", "porty");
        assertThat(authenticator.admit(PRIMARY_ADDRESS, secret + ",token=" + secret))
                .isEqualTo(authenticator.admit(PRIMARY_ADDRESS, "x"));
    }

    @Test
    void workerNameIsUnchangedWithoutMergedAddress() {
        assertThat(workerName(PRIMARY_ADDRESS + ".rig", "x")).isEqualTo(PRIMARY_ADDRESS + ".rig");
        assertThat(workerName(PRIMARY_ADDRESS, "")).isEqualTo(PRIMARY_ADDRESS);
    }

    @Test
    void ownerIsDeterminedByUserNameOnly() {
        Admitted admitted = (Admitted) authenticator.admit(PRIMARY_ADDRESS + ".rig", "DOGE=" + DOGE);
        assertThat(admitted.owner().account()).isEqualTo(PRIMARY_ADDRESS);
    }

    @Test
    void rejectsAddressOfWrongChainAndNamesTheCoin() {
        assertThat(((Refused) authenticator.admit(PRIMARY_ADDRESS, "DOGE=" + PRIMARY_ADDRESS)).reason())
                .startsWith("DOGE=" + PRIMARY_ADDRESS + ": ");
        assertThat(authenticator.admit("nobody", "DOGE=" + DOGE)).isInstanceOf(Refused.class);
    }

    /** The text that remains after removing an address would be parsed as another address. */
    @ParameterizedTest
    @ValueSource(strings = {".DOGE.DOGE=%s=chain", ".DOGE.DOGE=%s=other", ".DOGE.DOGE=%s="})
    void rejectsWorkerNameThatHidesAnotherAccount(String suffix) {
        assertThat(authenticator.admit(PRIMARY_ADDRESS + suffix.formatted(DOGE), "x"))
                .isInstanceOf(Refused.class);
    }

    @ParameterizedTest
    @CsvSource({"'', 'DOGE=%1$s,DOGE=%2$s'", ".DOGE=%1$s, DOGE=%2$s", ".%1$s.%2$s, x", ".%1$s, %2$s"})
    void loginRemarkNamesWhichOfTwoAddressesIsPaid(String user, String password) {
        Address other = Address.ofScript(Hex.decode("76a914" + "00".repeat(20) + "88ac"), chains().get("DOGE"))
                .orElseThrow();
        Admitted admitted = (Admitted)
                authenticator.admit(PRIMARY_ADDRESS + user.formatted(other, DOGE), password.formatted(other, DOGE));
        assertThat(admitted.worker()).isEqualTo(PRIMARY_ADDRESS + ".DOGE=" + DOGE);
        assertThat(admitted.remark()).contains("several addresses for DOGE: only " + DOGE + " is paid");
        assertThat(remark(PRIMARY_ADDRESS + user.formatted(DOGE, DOGE), password.formatted(DOGE, DOGE)))
                .isEmpty();
    }
}
