package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareJournal;
import io.otedama.testkit.Tags;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.Arguments;

/** Allocation per share of a named account with its own fee, among 100,000 registered accounts. */
@Tag(Tags.SLOW)
class AccountShareAllocationIT extends ShareAllocationContract {
    private static final int ACCOUNTS = 100_000;

    static Stream<Arguments> cases() {
        return Stream.of(arguments(1, "fpps:reserve=2000000000000000"), arguments(1, "pplns:window=0.01"))
                .limit(SeededRandom.rounds(1, 2));
    }

    @Override
    protected ShareJournal open() {
        return new InMemoryJournal(CHUNKS);
    }

    @Override
    void prepare(PipelineRig rig) {
        rig.workers.useAccounts(rig.accounting.customers());
        rig.pipeline.write(new BootRecord()
                .encode(LittleEndian.bytes(256), 1, 1, Network.BITCOIN_REGTEST.id(), "otedama")
                .withRules(BootRecord.newestFormat()));
        for (int i = 1; i < ACCOUNTS; i++) {
            var unused = rig.pipeline.publish(record("customer-" + i));
        }
        rig.pipeline.write(record("miner"));
        assertThat(rig.accounting.customers().size()).isEqualTo(ACCOUNTS);
    }

    private static AccountRecord record(String name) {
        Account account = Account.named(name).withVersion(1).withFee(350);
        return AccountRecord.of(1, new RegisteredAccount(account, false, Map.of(), ""));
    }
}
