package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Changes of payout addresses behind a signer. */
class AddressChangeScenariosIT extends FixedScenarios {
    @Test
    void allowancesFollowSplitSharedAndRequestedAddresses() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=0,scheme=pplns,direct=false,miners=3,accounts=true,names=true,selfService=true,"
                        + "miner-1=name,miner-2=shared,miner-3=split,addressDelayHours=2,schedules=false,ownThresholds=false,"
                        + "routineAccountChanges=false",
                "20:owner-request,30:change-addresses,44:change-addresses,50:kill,60:stolen-key,75:approved-request,90:change-addresses");

        assertThat(String.join("\n", result.notes()))
                .contains("the operator runs signer move")
                .doesNotContain("the operator runs signer allow");
    }
}
