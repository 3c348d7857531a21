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
    private static final String OWN = "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9";
    private static final String DOGE = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";

    private final MergedAuthenticator pool =
            new MergedAuthenticator(new AddressAuthenticator(Network.LITECOIN), chains());

    private static Map<String, Network> chains() {
        Map<String, Network> chains = new LinkedHashMap<>();
        chains.put("DOGE", Network.named("dogecoin").orElseThrow());
        chains.put("PEP", Network.named("pepecoin").orElseThrow());
        return chains;
    }

    private String name(String user, String password) {
        Admission answer = pool.admit(user, password);
        assertThat(answer).isInstanceOf(Admitted.class);
        return ((Admitted) answer).worker();
    }

    @ParameterizedTest
    @CsvSource({
        "litecoin, ' " + OWN + "'",
        "litecoin, '  " + OWN + ".rig '",
        "litecoin, ' " + OWN + "_rig'",
        "bitcoin-cash, bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a.rig",
        "bitcoin-cash, ' bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a'",
    })
    void theMinersOwnAddressIsNeverTakenForAnOption(String chain, String user) {
        AddressAuthenticator own = new AddressAuthenticator(Network.named(chain).orElseThrow());
        assertThat(new MergedAuthenticator(own, Map.of(), true).admit(user, "x"))
                .isInstanceOf(Admitted.class)
                .isEqualTo(own.admit(user, "x"));
    }

    @Test
    void anAddressIsPartOfTheWorkersName() {
        String rig = OWN + ".rig.DOGE=" + DOGE;
        assertThat(name(OWN + ".rig", "DOGE=" + DOGE)).isEqualTo(rig);
        assertThat(name(OWN + ".rig", "d=64; doge = " + DOGE + " ,x")).isEqualTo(rig);
        assertThat(name(OWN + ".rig", "dogecoin=" + DOGE))
                .as("by the chain's name")
                .isEqualTo(rig);
        assertThat(name(OWN + ".DOGE=" + DOGE + ".rig", "x"))
                .as("over Stratum V2")
                .isEqualTo(rig);
        assertThat(name(OWN + ".dogecoin=" + DOGE + ".rig", "x"))
                .as("in small letters")
                .isEqualTo(rig);
        assertThat(name(OWN + "_rig.DOGE=" + DOGE, "x"))
                .as("with the underscore of ckpool")
                .isEqualTo(rig);
        for (String password :
                new String[] {"x DOGE=%s", "d=64 doge=%s", "DOGE=%s d=64", "DOGE=%s x", "x  doge = %s"}) {
            assertThat(name(OWN + ".rig", password.formatted(DOGE)))
                    .as(password)
                    .isEqualTo(rig);
        }
        assertThat(MergedName.account(rig, "DOGE")).isEqualTo(DOGE);
        assertThat(MergedName.account(rig, "PEP")).isEmpty();
    }

    /** In Stratum V2 all addresses go into the user name, which is limited to 255 characters. */
    @Test
    void addressesOnFourChainsHaveRoom() {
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
        String rig = OWN + ".rig1" + all;
        assertThat(rig).hasSizeBetween(200, many.maxNameChars());
        assertThat(((Admitted) many.admit(rig, "")).worker()).isEqualTo(rig);
        assertThat(((Admitted) many.admit(OWN + ".rig1", all.substring(1).replace('.', ','))).worker())
                .isEqualTo(rig);
        assertThat(((Refused) many.admit("n".repeat(128), "x")).reason()).contains("at most 127 characters");
        assertThat(((Refused) many.admit(
                                OWN + "." + "r".repeat(80), all.substring(1).replace('.', ',')))
                        .reason())
                .contains("more than 255 characters: use a shorter worker name");
    }

    /** These are the formats that miners use with other pools. */
    @Test
    void anAddressAloneIsTakenForItsChain() {
        String rig = OWN + ".rig.DOGE=" + DOGE;
        for (String password :
                new String[] {"%s", "x,%s", "x %s", "d=64 %s", "%s;d=64", "DOGE:%s", "doge %s", "d=5, doge: %s"}) {
            assertThat(name(OWN + ".rig", password.formatted(DOGE)))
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
            assertThat(name(user.formatted(OWN, DOGE), "x")).as(user).isEqualTo(rig);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', %s", "'', 'x,%s'", ".%s.rig, x"})
    void anAddressWithAMistakeIsRefusedWithTheForm(String user, String password) {
        String mistyped = DOGE.replace("party", "porty");
        Admission answer = withoutSecrets().admit(OWN + user.formatted(mistyped), password.formatted(mistyped));
        assertThat(((Refused) answer).reason()).startsWith("DOGE=" + mistyped + ": ");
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
    void whoHasNoAddressForACoinIsToldAtLogin() {
        Network pepecoin = chains().get("PEP");
        byte[] script = Hex.decode("76a914" + "00".repeat(20) + "88ac");
        String pep = Address.ofScript(script, pepecoin).orElseThrow().toString();
        assertThat(remarkOf(pool, "x"))
                .isEqualTo(
                        "you have no address for DOGE, PEP and earn no merged-mining rewards there: write DOGE=ADDRESS into the"
                                + " password or the user name");
        assertThat(remarkOf(withoutSecrets(), "DOGE=" + DOGE))
                .isEqualTo(
                        "you have no address for PEP and earn no merged-mining rewards there: write PEP=ADDRESS into the password or"
                                + " the user name");
        assertThat(remarkOf(pool, "DOGE=" + DOGE + ",PEP=" + pep)).isEmpty();
    }

    private static String remarkOf(MinerAuthenticator authenticator, String password) {
        return ((Admitted) authenticator.admit(OWN, password)).remark();
    }

    @Test
    void aWishThatIsNotUnderstoodIsAnswered() {
        String form = "; the password can hold d=, sd=, md=, DOGE=ADDRESS, PEP=ADDRESS";
        assertThat(remark(OWN, "c=LTC,d=5")).isEqualTo("not understood: c=" + form);
        assertThat(remark(OWN, "BTC=bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"))
                .isEqualTo("not understood: btc=" + form);
        assertThat(remark(OWN, "x 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"))
                .isEqualTo("not understood: 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2" + form);
        assertThat(remark(OWN + ".1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", "x"))
                .isEqualTo("not understood: 1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2" + form);
        for (String password :
                new String[] {"", "x", "123", "d=5", "doge=" + DOGE, "bob:secret", "aGVsbG8gd29ybGQhIQ=="}) {
            assertThat(remark(OWN + ".rig.id=5", password)).as(password).isEmpty();
        }
    }

    /** An application with its own logins may have secrets in its passwords. */
    @Test
    void aSecretIsNeitherGuessedAtNorShown() {
        String secret = DOGE.replace("party", "porty");
        assertThat(pool.admit(OWN, secret + ",token=" + secret)).isEqualTo(pool.admit(OWN, "x"));
    }

    @Test
    void withoutOneTheNameStaysAsItIs() {
        assertThat(name(OWN + ".rig", "x")).isEqualTo(OWN + ".rig");
        assertThat(name(OWN, "")).isEqualTo(OWN);
    }

    @Test
    void whoseWorkItIsDecidesTheUserAlone() {
        Admitted admitted = (Admitted) pool.admit(OWN + ".rig", "DOGE=" + DOGE);
        assertThat(admitted.owner().account()).isEqualTo(OWN);
    }

    @Test
    void anAddressOfAnotherChainIsRefusedByName() {
        assertThat(((Refused) pool.admit(OWN, "DOGE=" + OWN)).reason()).startsWith("DOGE=" + OWN + ": ");
        assertThat(pool.admit("nobody", "DOGE=" + DOGE)).isInstanceOf(Refused.class);
    }

    /** The text that remains after removing an address would be parsed as another address. */
    @ParameterizedTest
    @ValueSource(strings = {".DOGE.DOGE=%s=chain", ".DOGE.DOGE=%s=other", ".DOGE.DOGE=%s="})
    void aNameThatHidesAnAccountIsRefused(String behind) {
        assertThat(pool.admit(OWN + behind.formatted(DOGE), "x")).isInstanceOf(Refused.class);
    }

    @ParameterizedTest
    @CsvSource({"'', 'DOGE=%1$s,DOGE=%2$s'", ".DOGE=%1$s, DOGE=%2$s", ".%1$s.%2$s, x", ".%1$s, %2$s"})
    void ofTwoAddressesForOneCoinTheMinerIsToldWhichIsPaid(String user, String password) {
        Address other = Address.ofScript(Hex.decode("76a914" + "00".repeat(20) + "88ac"), chains().get("DOGE"))
                .orElseThrow();
        Admitted admitted = (Admitted) pool.admit(OWN + user.formatted(other, DOGE), password.formatted(other, DOGE));
        assertThat(admitted.worker()).isEqualTo(OWN + ".DOGE=" + DOGE);
        assertThat(admitted.remark()).contains("several addresses for DOGE: only " + DOGE + " is paid");
        assertThat(remark(OWN + user.formatted(DOGE, DOGE), password.formatted(DOGE, DOGE)))
                .isEmpty();
    }
}
