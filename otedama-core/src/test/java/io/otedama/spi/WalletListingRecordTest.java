package io.otedama.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WalletListingRecordTest {
    private static final Hash256 TXID = Hash256.ofDisplay("%064x".formatted(1));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void isReadBackFromAMergedCoinsWrapper(boolean isWitnessed) {
        MergedRecord wrapper = MergedRecord.of("dogecoin", WalletListingRecord.sighting(9, 200, TXID, isWitnessed));

        WalletListingRecord listing = WalletListingRecord.of(wrapper.record());

        assertThat(listing.type()).isEqualTo(RecordType.WALLET_LISTING);
        assertThat(listing.epochMillis()).isEqualTo(9);
        assertThat(listing.height()).isEqualTo(200);
        assertThat(listing.txids()).containsExactly(TXID);
        assertThat(listing.isWitnessed()).isEqualTo(isWitnessed);
    }
}
