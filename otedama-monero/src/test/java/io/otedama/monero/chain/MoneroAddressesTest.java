package io.otedama.monero.chain;

import static io.otedama.monero.chain.MoneroAddresses.MAINNET;
import static io.otedama.monero.testkit.MoneroSamples.ADDRESSES;
import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static io.otedama.monero.testkit.MoneroSamples.INTEGRATED;
import static io.otedama.monero.testkit.MoneroSamples.SUBADDRESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Address;
import io.otedama.error.AddressException;
import io.otedama.monero.MoneroFamily;
import io.otedama.testkit.Allocation;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MoneroAddressesTest {
    @Test
    void aRealWalletsAddressesRoundTrip() {
        assertThat(ADDRESSES).allSatisfy(text -> {
            Address address = Address.parse(text, MoneroFamily.MAINNET);
            assertThat(address.canonical()).isEqualTo(text);
            assertThat(Address.ofScript(address.script(), MoneroFamily.REGTEST).map(Address::toString))
                    .contains(text);
        });
    }

    @Test
    void distinguishesStandardIntegratedAndSubaddresses() {
        assertThat(ADDRESSES.stream().filter(text -> MAINNET.isStandard(MAINNET.decode(text))))
                .hasSize(3);
        assertThat(MAINNET.paysAlone(MAINNET.decode(INTEGRATED))).isTrue();
        assertThat(MAINNET.paysAlone(MAINNET.decode(SUBADDRESS))).isFalse();
    }

    @Test
    void mistypedAddressIsTestedCheaply() {
        String mistyped = ALICE.substring(0, 50) + (ALICE.charAt(50) == '2' ? '3' : '2') + ALICE.substring(51);

        assertThat(Allocation.bytesPerCall(
                        1,
                        1,
                        () -> assertThat(Address.isValid(mistyped, MoneroFamily.MAINNET))
                                .isFalse()))
                .isLessThan(4_000);
    }

    @Test
    void blockAboveSixtyFourBitsIsNotBase58() {
        assertThat(BlockBase58.decode("jpXCZedGfVQ").orElseThrow()).containsOnly(-1);
        assertThat(BlockBase58.decode("jpXCZedGfVR").fault()).isEqualTo("is not valid base58");
        assertThat(BlockBase58.decode("zzzzzzzzzzz").fault()).isEqualTo("is not valid base58");
    }

    @Test
    void everySingleTypingErrorIsDetected() {
        for (int i = 0; i < ALICE.length(); i++) {
            char[] mistyped = ALICE.toCharArray();
            mistyped[i] = mistyped[i] == 'z' ? 'y' : 'z';
            assertThatIllegalArgumentException().isThrownBy(() -> MAINNET.decode(new String(mistyped)));
        }
    }

    @Test
    void errorForAddressOfAnotherNetworkNamesThatNetwork() {
        assertThatThrownBy(() -> Address.parse(ALICE, MoneroFamily.STAGENET))
                .isInstanceOf(AddressException.class)
                .hasMessageContainingAll("mainnet", "monero-stagenet");
    }

    /** The wallet would reject every payment that includes such an address. */
    @Test
    void aKeyThatIsNotOnTheCurveIsRejected() {
        byte[] payee = MAINNET.decode(ALICE);
        Arrays.fill(payee, 1, 33, (byte) 0);
        payee[1] = 2;

        assertThatIllegalArgumentException()
                .isThrownBy(() -> MAINNET.decode(MAINNET.encode(payee).orElseThrow()))
                .withMessageContaining("public key");
    }
}
