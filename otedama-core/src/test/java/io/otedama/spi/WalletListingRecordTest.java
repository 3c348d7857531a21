package io.otedama.spi;

import static io.otedama.spi.WalletListingRecord.MAX_TXIDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.otedama.chain.Hash256;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WalletListingRecordTest {
    private static Set<Hash256> txids(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> Hash256.ofDisplay("%064x".formatted(number)))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, MAX_TXIDS})
    void isReadBackFromAMergedCoinsWrapper(int count) {
        Set<Hash256> txids = txids(count);
        MergedRecord wrapper = MergedRecord.of("dogecoin", WalletListingRecord.of(9, 8, 7, 200, txids));

        WalletListingRecord listing = WalletListingRecord.of(wrapper.record());

        assertThat(wrapper.length()).isLessThan(RecordView.MAX_BYTES);
        assertThat(listing.type()).isEqualTo(RecordType.WALLET_LISTING);
        assertThat(listing.epochMillis()).isEqualTo(9);
        assertThat(listing.nodeMillis()).isEqualTo(8);
        assertThat(listing.restoreMillis()).isEqualTo(7);
        assertThat(listing.height()).isEqualTo(200);
        assertThat(listing.txids()).isEqualTo(txids.stream().sorted().toList());
    }

    @Test
    void rejectsOneTransactionTooMany() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WalletListingRecord.of(9, 8, 7, 200, txids(MAX_TXIDS + 1)));
    }
}
