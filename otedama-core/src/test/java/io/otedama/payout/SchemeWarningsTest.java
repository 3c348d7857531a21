package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemeWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pplns:fee=100          | bitcoin          | underfull
            pplns:window=5         | litecoin         | underfull
            pplns:underfull=keep   | bitcoin          |
            pplns:underfull=scale  | bitcoin          |
            pplns                  | bitcoin-regtest  |
            tides                  | bitcoin          |
            fpps                   | bitcoin          |
            fpps                   | bitcoin-regtest  |
            pps                    | bitcoin-testnet3 | minimum difficulty
            fpps                   | litecoin-testnet | minimum difficulty
            """)
    void warnsOnlyWhereTheSettingsSurprise(String terms, String chain, String expected) {
        var warnings =
                SchemeWarnings.of(PayoutTerms.parse(terms), Network.named(chain).orElseThrow());

        assertThat(warnings)
                .hasSize(expected == null ? 0 : 1)
                .allMatch(warning -> warning.problem().contains(expected));
    }
}
