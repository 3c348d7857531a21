package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionTransport;
import io.otedama.testkit.Tags;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class AccountNamesTest {
    private final Accounting ledger = new Accounting(new InMemoryJournal());

    @Test
    void manyNamesArriveInSeveralMessagesAndOneChangeInOneBucket() {
        apply(new BootRecord()
                .encode(LittleEndian.bytes(128), 0, 1, Hash256.ZERO, "test")
                .withNewestRules());
        IntStream.range(0, 20_000).forEach(number -> register("%064d".formatted(number)));
        AccountNames main = new AccountNames();
        AccountNames server = new AccountNames();
        main.copyFrom(ledger.customers());

        for (int message = 0; message < 4; message++) {
            StateWriter out = new StateWriter();
            main.updateFor(server.digests()).write(out);
            assertThat(out.toBytes().length).isLessThan(RegionTransport.MAX_MESSAGE_BYTES);
            server.apply(AccountNames.Update.read(new StateReader(out.toBytes())));
        }
        assertThat(server.all()).hasSize(20_000);
        assertThat(server.digest()).isEqualTo(main.digest());

        register("carol");
        main.copyFrom(ledger.customers());
        assertThat(main.updateFor(server.digests()).buckets()).hasSize(1);
    }

    private void register(String name) {
        apply(AccountRecord.of(0, new RegisteredAccount(Account.named(name).withVersion(1), false, Map.of(), "")));
    }

    private void apply(RecordView record) {
        record.assignSequence(ledger.lastSequence() + 1);
        ledger.apply(record);
    }
}
