package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.spi.Owner;
import io.otedama.spi.PayoutScriptRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class PayoutScriptsTest {
    @Test
    void snapshotKeepsLatestScriptOfEachAccountThatStillHasOne() {
        Owner alice = Owner.of("alice", Hex.decode("0014" + "ab".repeat(20)));
        byte[] older = Hex.decode("0014" + "cd".repeat(20));
        AccountingRig rig = new AccountingRig();
        List.of(Owner.of("alice", older), Owner.of("bob", older), alice, Owner.of("bob"))
                .forEach(owner -> rig.append(PayoutScriptRecord.of(0, owner)));

        assertThat(rig.restored(rig.accounting.state()).payoutScripts().list()).containsExactly(alice);
    }
}
