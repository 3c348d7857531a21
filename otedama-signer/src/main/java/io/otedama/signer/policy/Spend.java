package io.otedama.signer.policy;

import java.util.List;
import java.util.Map;

/**
 * What a transaction takes out of the wallet. It has no txid, because a miner can alter that.
 *
 * @param payees the total for each address, without the change
 */
public record Spend(List<String> inputs, Map<String, Long> payees, long fee) {
    /** Returns the first input. Of the transactions that share it, only one can confirm. */
    public String anchor() {
        return inputs.get(0);
    }
}
