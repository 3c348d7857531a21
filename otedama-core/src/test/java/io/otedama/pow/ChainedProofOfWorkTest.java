package io.otedama.pow;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** X11 and its hash functions. */
class ChainedProofOfWorkTest {
    /**
     * The output of each function applied to the previous output, starting with 32 bytes of 0x80. The last value is
     * from HashingTests of coinfoundry/miningcore.
     */
    private static final String[] STAGES = {
        "f6f0232bd0d1da7863099bb8805112ffc65d84b52325eb6528924b0b736edfce09a17f331d21792d7dbf0ce81d111e35e9be670bdc17c60e07ed5dafd0846278",
        "0f71c1c0d5cfe0f8c8b0a60db5c3dd9ac2c0babaaf5dcda450519cece4dc15d9446d800eae1cea362e6a91b61dd42bb74daabf6be87944e6bc724cf62e71af9c",
        "5ffa3b9a3e2f7cd6223b1ed9a7c9655a2c910378628eb2e0939e0e2940c04c7267d900467d4ae41ae0567c68b6c4e64b72743a901b15b1a5df0425033f15e555",
        "3622fec9e793fa44cc015c400956fa6ca69032ae90e5bd33eff84fbbb757fcbc6d78f92c3f689d9d4325af045b0b51e6ec6396d80cdeef2d8e7cd9cb963e173e",
        "5dd843e930674c223f2b25ab96639253f4e92400eae531520a1099c4dc1fdfabd4c203bfa96f3d73cd54b9de9b8dcd0cab0b385abde915fae553c5a5730e2d62",
        "c4c88973f8ee47e48fa631dbb0a6f13feab97d24b7cd0d0ea9c85ffcdeba8d62b19e9824c5c1ec8089f653100a26247c567a71b510dc8762907e84663a9e58d8",
        "cfb30f6b1bfbb6ab1da6c96ccfb80462befaed409b9a4dfdcb3d75dfe0bd4d24d9518e6c09b5ad7e21c1dd6c866dbeab922a39fafcffa64efe1bc6a569dc3e4d",
        "60d05b0fd929a1fd5289a440cc298ebe6862a2047219d090d1d94008ee1a667a1fb0aed6520816bebece5a4cb80967614d35644fbd4d8994e674d3bcc2182567",
        "b4e208214bda2b8f25384ced790e919d55531254bc7395d75e1924f79224b623b8181f9e14fbbb25cb5f4d47fc9a65194c8c836b723e7c45c497b61314825b23",
        "8d3cdf56aab966d17c57cf12b856f78a438acb08c6c0f93dd89b4f5abe04a719f2c84050f35eefda8346a6a6d494b82193f221ba7235a951e336e832de69c011",
        "a5c7a5b1f019fab056867b53b2ca349555847082da8ec26c85066e7cb1f76559f429235cf0cb48b36292be557a6a496177af80005955c81626477cb9b6308c85"
    };

    private static final String MESSAGE_120 =
            "d1e654b77cb155f5c77971a64df9e5d34c26a3cad6c7f6b300d39deb1910094691adaa095be4ba5d86690a976428635d5526f3e946f7dc"
                    + "3bd4dbc78999e653441187a81f9adcd5a3c5f254bc8256b0158f54673dcc1232f6e918ebfc6c51ce67eaeb042d9f57eec4bfe910e169af"
                    + "78b3de48d137df4f2840";

    private static final String MESSAGE_128 =
            "2b6db7ced8665ebe9deb080295218426bdaa7c6da9add2088932cdffbaa1c14129bccdd70f369efb149285858d2b1d155d14de2fdb680a"
                    + "8b027284055182a0cae275234cc9c92863c1b4ab66f304cf0621cd54565f5bff461d3b461bd40df28198e3732501b4860eadd503d26d6e"
                    + "69338f4e0456e9e9baf3d827ae685fb1d817";

    private static final List<Supplier<Hash512>> FUNCTIONS = List.of(
            Blake512::new,
            Bmw512::new,
            Groestl512::new,
            Skein512::new,
            Jh512::new,
            Keccak512::new,
            Luffa512::new,
            CubeHash512::new,
            Shavite512::new,
            Simd512::new,
            Echo512::new);

    @Test
    void everyX11StageMatchesItsVector() {
        String input = "80".repeat(32);
        for (int i = 0; i < STAGES.length; i++) {
            Hash512 function = FUNCTIONS.get(i).get();
            assertThat(hash(function, input)).as("%s", function.getClass()).isEqualTo(STAGES[i]);
            input = STAGES[i];
        }
    }

    /**
     * Two of NIST's short messages. The hash prefixes are those of the SHA-3 submissions, according to sphlib
     * (src/c/test_luffa.c and similar files).
     */
    @ParameterizedTest
    @CsvSource({
        "0, 4aa70e2e777ba0879c79e7c2cd1492d9, 708dbd20edbd4cb8d1127e8ed75d8b89",
        "1, 5ceee2800816ddf676bbd3c8b7d95012, 447c299f7e5c90cee70a7577ec148fef",
        "2, 5146d9b44b0bf31099b11835cc8bb4bc, ff410b511135dbc0b8644c28efa3ec63",
        "3, f6bf19e74abea64ae336bb1f425ec1d5, 832fa35e6ad63ab4c1ac025496b38891",
        "4, 2fb80ec16c5cc73b4b85c7621ef5f3f5, 9ec6669f30f482a65d93fe7811923b6b",
        "5, c46d2262f186421d07fd740f922306d9, aebba57c8ed5af6ec93f4aa45772ff51",
        "6, 3c1bcfb979bc98da0fa5447f01168d42, b5ed1243b49849be8e841ba314242ae3",
        "7, badc0f0fe4ac2eb307a870f9013f81d4, 7e695c93bd0405b847745082162da885",
        "8, 82c9135b49ce635df19c30648c1505c1, 14732b9fbf23b86b9ec182a29893de5c",
        "9, 54ae2d6aa6722afac3e3ac1a0d03584a, 71dde0f958761d254257b2c1517f5f57",
        "10, 1c7d3e1437fd7334d50a88d4d1d6b693, f286dbf18d8320b44098e99be7b974eb"
    })
    void everyX11FunctionHashesMultiBlockMessages(int function, String of120Bytes, String of128Bytes) {
        assertThat(hash(FUNCTIONS.get(function).get(), MESSAGE_120)).startsWith(of120Bytes);
        assertThat(hash(FUNCTIONS.get(function).get(), MESSAGE_128)).startsWith(of128Bytes);
    }

    private static String hash(Hash512 function, String message) {
        byte[] out = new byte[Hash512.BYTES];
        function.hash(Hex.decode(message), 0, message.length() / 2, out);
        return Hex.encode(out);
    }
}
