package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scenarios that together cover every feature. Their seeds are fixed, so that a failure belongs to the
 * change that is being built; {@link FreshSeedsCheck} explores.
 */
@Timeout(3_600)
@Tag(Tags.SIMULATION)
class WholePoolIT {
    /** Every optional feature is off, unless a scenario names it again. */
    private static final String PLAIN =
            "days=1,signer=false,family=false,mainnet=false,cluster=false,merged=false,upstreams=false,http=false,approvals=false,ownStorage=false,standbyNode=false,"
                    + "perfectRecords=false,regions=false,accounts=false,selfService=false,feeMarket=false,smallCapacity=false,backups=false,continuousBackup=false,payer=wallet,payoutHours=1,threshold=1000000,operatorSteps=2,fee=100,";

    /** The operator finishes a restore with {@code payout book} and {@code ledger close-restore}. */
    private static final String RELEASED = "releasedRestore=true,";

    private static Result simulate(long seed, String choices, String history) {
        Result result = Shrinker.runOrFail(Scenario.of(seed, PLAIN + choices).withHistory(Event.parse(history)));
        assertThat(result.received()).isPositive();
        return result;
    }

    @Test
    void workThatAnOutageOrARestoreMovesToALaterFeeIsReported() {
        Result result = simulate(
                1,
                "scheme=pplns,regions=true,regionalServers=2,maxLagHours=0,miners=5,dustMiner=false,hardwareFloor=false,declaredMinimum=false,backups=true,backupHours=12",
                "6:change-fee,12:broker-outage,16:change-fee,17:change-fee,60:change-scheme,66:restore,80:change-fee");

        assertThat(result.notes()).anyMatch(note -> note.contains("REGION_REPRICED"));
        assertThat(result.notes()).anyMatch(note -> note.contains("REGION_RESTORE_UNREVIEWED"));
    }

    @Test
    void mergedMiningPoolPaysOnceDespiteKillsAndRestore() {
        Result result = simulate(
                1,
                RELEASED + "scheme=pplns,merged=true,backups=true,backupHours=12,balancePolling=true,entry=both",
                "14:kill-while-paying,22:power-loss,30:reorganisation,42:refund,62:restore,80:change-scheme");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool is killed at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("shares a recovered reward: LIST"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("closes the restore"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("payout book"));
    }

    @Test
    void signersRefuseNothingDespiteKillsOnBothHosts() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=0,scheme=pplns,direct=false,merged=true,miners=2",
                "10:kill-while-paying,32:fee-bump,34:reorganisation,40:signer-kill-while-paying,70:signer-outage");

        assertThat(String.join("\n", result.notes()))
                .contains("the pool is killed at", "coin is killed at", "bumps the fee", "WALLET_UNREACHABLE")
                .doesNotContain("SIGNER_REFUSES", "notifies REFUSED");
    }

    /** The name has no address when the opening balance is divided. */
    @Test
    void theCommandInHealthLiftsASignersRefusal() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=7,scheme=pplns,direct=false,miners=2,accounts=true,names=true,miner-1=undecided,"
                        + "miner-2=split,addressDelayHours=2,schedules=false,ownThresholds=false,routineAccountChanges=false",
                "none");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator runs signer allow"));
        assertThat(result.notes()).anyMatch(note -> note.contains("resolved: payments: SIGNER_REFUSES"));
    }

    @Test
    void invalidTemplatesCostOnlyTheBlocksBeforeTheFailover() {
        Result result = simulate(
                1,
                "scheme=pplns,direct=false,standbyNode=true,findsInvalidBlock=true,operatorSteps=18",
                "20:invalid-templates");

        assertThat(result.notes()).anyMatch(note -> note.contains("a block on an invalid template is lost"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator repairs the first node"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*resolved: .*NODE_TEMPLATES_REJECTED"));
        assertThat(result.notes()).noneMatch(note -> note.contains("the operator restarts the pool"));
    }

    /** Few blocks are the pool's, so it takes this many reorganisations to orphan two of them. */
    @Test
    void orphansStillReduceTheScoresOfASchemeWithABlockHook() {
        String history = IntStream.iterate(20, step -> step <= 50, step -> step + 3)
                .mapToObj(step -> step + ":reorganisation")
                .collect(Collectors.joining(","));

        assertThat(simulate(1, "scheme=dgm,direct=false", history).notes())
                .anyMatch(note -> note.contains("are replaced"));
    }

    @Test
    void schemeWithABlockHookPaysBothCoinsDespiteKillsAndARestore() {
        Result result = simulate(
                1,
                "scheme=dgm,direct=false,merged=true,backups=true,backupHours=12",
                "14:reorganisation,22:power-loss,30:reorganisation,42:change-fee,62:restore,80:kill");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("approves sheet 1"))
                .hasSize(2);
    }

    @Test
    void debtsOfAPlugInArePaidAcrossChangesOfTheFee() {
        Result result = simulate(1, "scheme=pps,smpps=true,merged=true,miners=2", "5:change-fee,8:kill,12:change-fee");

        assertThat(result.notes()).anyMatch(note -> note.contains("funds the debts of smpps"));
    }

    @Test
    void decayingScoresArePaidAcrossChangesOfScheme() {
        Result result = simulate(
                1,
                "scheme=dgm,direct=false,merged=true",
                "12:change-scheme,24:change-scheme,36:change-scheme,48:change-scheme,60:change-scheme,72:change-scheme,84:change-scheme");

        assertThat(result.notes()).anyMatch(note -> note.contains("the scheme is now Terms[scheme=DGM"));
    }

    @Test
    void lostDisksNeedNothingButRestoreOfContinuousBackup() {
        Result result = simulate(
                1,
                "scheme=pplns,merged=true,accounts=true,names=true,miners=4,continuousBackup=true",
                "14:lost-disk,20:lost-disk-while-paying,40:refund,41:lost-disk,50:lost-disk-while-paying,70:power-loss,80:lost-disk");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool loses its disk at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("restores the continuous backup"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void ownStorageSurvivesCrashesAndTheLossOfOneOrBothDisks() {
        Result result = simulate(
                1,
                "scheme=pplns,continuousBackup=true,ownStorage=true",
                "14:lost-disk,20:lost-disk-while-paying,40:lost-data-directory,44:reorganisation,50:lost-disk-with-block,56:kill-while-paying,70:power-loss,80:empty-volume");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool loses its disk at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("beside its journal"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void blockThatIsLostBeforeItsUploadNeedsNoRemedy() {
        Result result = simulate(
                1, "scheme=prop,continuousBackup=true", "14:lost-disk-with-block,30:lost-disk-with-block,31:kill");

        assertThat(result.notes()).anyMatch(note -> note.contains("the backup lacks block"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void rolledBackAndDamagedTargetsAreRepairedBeforeTheDiskIsLost() {
        Result result = simulate(
                1, "scheme=pplns,continuousBackup=true,payoutHours=1", "14:rolled-back-target,60:damaged-target");

        assertThat(result.notes()).anyMatch(note -> note.contains("the target is rolled back"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("restores the continuous backup"))
                .hasSize(2);
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void staleTargetIsRestoredAsOldCopy() {
        Result result = simulate(
                1, "scheme=pplns,continuousBackup=true,perfectRecords=true", "14:stale-target,90:stale-target");

        assertThat(result.notes()).anyMatch(note -> note.contains("from its own records"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("approves sheet 1"))
                .hasSize(2);
    }

    @Test
    void outageOfBackupTargetOnlyDelaysPayments() {
        Result result = simulate(
                1,
                "scheme=pplns,continuousBackup=true,operatorSteps=18,payoutHours=1",
                "50:backup-outage,80:lost-disk");

        assertThat(result.notes()).anyMatch(note -> note.contains("BACKUP_BEHIND"));
        assertThat(result.notes()).anyMatch(note -> note.contains("PAYMENTS_AWAIT_BACKUP"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the backup's target is back"));
    }

    @Test
    void sharesOfAnyMainnetDifficultyArePricedByTheirOwnJobAcrossTheHalving() {
        Result result = simulate(
                1,
                "mainnet=true,boundary=halving,blocksToBoundary=30,findsBoundaryBlocks=true,scheme=fpps,feeMarket=true,miners=2,middleDifficulty=1000000000000",
                "28:reorganisation,60:kill");
        assertThat(result.notes()).anyMatch(note -> note.endsWith("and earn 312500000"));
        assertThat(result.notes()).anyMatch(note -> note.endsWith("and earn 156250000"));
    }

    @Test
    void windowsFollowTheirRulesAcrossAMainnetRetarget() {
        Result result = simulate(
                1,
                "mainnet=true,boundary=retarget,blocksToBoundary=50,findsBoundaryBlocks=true,merged=true,retargetPercent=22,scheme=tides,window=4,direct=true,miners=4",
                "48:kill,70:change-scheme");
        assertThat(result.notes()).anyMatch(note -> note.contains("blocks that take 1500"));
        assertThat(result.notes()).anyMatch(note -> note.contains("blocks that take 1830"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a trial block is accepted"));
        assertThat(result.notes()).anyMatch(note -> note.contains("lucky at a boundary"));
    }

    @Test
    void perSharePoolNoticesEmptiedWalletAndMissingVolume() {
        Result result = simulate(3, "scheme=fpps,miners=2", "30:empty-volume,50:emptied-wallet");

        assertThat(result.notes()).anyMatch(note -> note.contains("mounts the data volume"));
        assertThat(result.notes()).anyMatch(note -> note.contains("covers a shortfall"));
    }

    @Test
    void everybodyIsPaidOnceDespiteAWrongClockAndLostInputs() {
        Result result = simulate(
                3,
                "scheme=fpps,miners=2,minersPayFees=false",
                "20:clock-ahead,45:stolen-input,65:replaced-payment,78:clock-behind");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("health: clock: CLOCK_SKEW"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("the clock is corrected after a payout"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a thief spends an input"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("resolved: payments: PAYMENT_INPUT_SPENT"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator cancels"));
        assertThat(result.notes()).anyMatch(note -> note.contains("replaces a pending payment"));
    }

    @Test
    void boundApprovalsAreNeverExceeded() {
        Result result = simulate(
                1,
                "scheme=pps,approvals=true,merged=true,accounts=true,names=true,routineAccountChanges=true,miners=3",
                "30:kill-while-paying,70:fee-spike,72:restart");

        assertThat(result.notes()).anyMatch(note -> note.contains("has changed since the preview"));
        assertThat(result.notes()).anyMatch(note -> note.contains("defers what has become due"));
        assertThat(result.notes()).anyMatch(note -> note.contains("no longer valid"));
    }

    @Test
    void boundApprovalsLimitARunOfManyTransactions() {
        Result result = simulate(
                5,
                "family=true,scheme=pplns,approvals=true,miners=5,backups=true,backupHours=12",
                "30:kill-while-paying,62:lost-server");

        assertThat(result.notes()).anyMatch(note -> note.contains("enters the payees"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a bound approval is paid"));
    }

    @Test
    void aSecondMainPoolHoldsBothCoinsUntilTheOperatorDecides() {
        Result result = simulate(
                1,
                "scheme=pplns,merged=true,regions=true,regionalServers=1,miners=2",
                "20:second-main-pool,22:kill,40:node-outage,70:node-outage");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("ends the pool's hold"))
                .hasSize(2);
    }

    @Test
    void aPauseOfPayoutsOutlastsAKill() {
        Result result = simulate(1, "scheme=pplns,miners=2,operatorSteps=6", "30:kill-while-paused");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator resumes the payouts"));
    }

    @Test
    void coinbasePoolWithoutWalletPaysAfterOperatorAppliesHealthRemedy() {
        Result result = simulate(
                2,
                "scheme=tides,direct=true,payer=nobody,miners=8,smallCoinbasePercent=100,http=true,entry=file",
                "40:fee-spike,60:deep-reorganisation");

        assertThat(result.notes()).anyMatch(note -> note.contains("sets a wallet"));
    }

    @Test
    void coinbasePayoutsSinceBackupAreNotRepeated() {
        Result result = simulate(
                5,
                "scheme=solo,direct=true,fee=500,payer=operator,miners=2,smallCoinbasePercent=0,backups=true,backupHours=12",
                "35:refund,40:refund,68:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("a coinbase has paid the lost refund"));
    }

    @Test
    void manualPaymentsSinceTheBackupAreBookedAgainAndNotRepeated() {
        Result result = simulate(
                4, "scheme=pplns,direct=false,payer=operator,miners=2,backups=true,backupHours=12", "80:restore");

        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.*ManualPayment.*"));
    }

    @Test
    @Tag(Tags.LONG)
    void releasedProcedureRepeatsManualPaymentsAndRefunds() {
        Result result = simulate(
                4,
                RELEASED + "scheme=pplns,direct=false,payer=operator,miners=2,backups=true,backupHours=12",
                "60:refund,80:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("repeated a refund"));
        assertThat(result.notes()).anyMatch(note -> note.contains("repeats the booking"));
        assertThat(result.notes()).anyMatch(note -> note.contains("closes the restore"));
    }

    @Test
    void aShortPaymentFromAnUnreliableUpstreamReachesItsMiners() {
        Result result = simulate(
                3,
                "scheme=prop,upstreams=true,sources=upstream_then_own,declaredMinimum=true,entry=builder",
                "10:upstream-stuck,60:upstream-pays-short,70:kill");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator assigns"));
    }

    /** The copy has half of the day's work, and the application settles with some customers, whom the wallet never pays. */
    @Test
    void anUpstreamPaymentThatARestoreDividesAgainRaisesNoFalseAlarmAndUnderpaysNobody() {
        Result result = simulate(
                3,
                RELEASED
                        + "days=2,operatorSteps=6,scheme=prop,upstreams=true,sources=one_upstream,miners=4,accounts=true,names=true,miner-1=address,miner-2=settled,miner-3=name,miner-4=settled,backups=true,backupHours=24",
                "170:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("CREDITS_REDUCED"));
        assertThat(result.notes()).anyMatch(note -> note.contains("makes up for a reduction"));
    }

    @Test
    void aNamedAccountReceivesItsPartOfLostBlocksWhoseCoinbasesPaidOthers() {
        Result result = simulate(
                1,
                "scheme=tides,direct=true,miners=2,accounts=true,names=true,miner-1=address,miner-2=name,backups=true,backupHours=12",
                "100:restore");

        assertThat(result.notes())
                .anyMatch(note -> note.matches(".*reads sheet 1.*account=miner-2,[^]]* part=[1-9].*"));
    }

    @Test
    void theftOfSettledCoinsIsReportedAndCanBeBooked() {
        Result result =
                simulate(1, "scheme=pplns,miners=2,accounts=true,names=true,miner-1=settled", "100:emptied-wallet");

        assertThat(result.notes()).anyMatch(note -> note.contains("from pool:settled"));
    }

    @Test
    void aSettlementOfLostSharesCanBeRepeated() {
        Result result = simulate(
                1,
                "scheme=pps,miners=2,accounts=true,names=true,miner-1=settled,backups=true,backupHours=24",
                "130:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("raises the part of miner-1"));
    }

    @Test
    @Tag(Tags.LONG)
    void releasedProcedureCreditsSettledSharesThatWereLost() {
        Result result = simulate(
                1,
                RELEASED + "scheme=pps,miners=2,accounts=true,names=true,miner-1=settled,backups=true,backupHours=24",
                "130:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("for the lost shares of miner-1"));
    }

    @Test
    @Tag(Tags.LONG)
    void aSettlementOfRegionalBlocksThatWereDividedAgainCanBeRepeated() {
        Result result = simulate(
                1,
                RELEASED
                        + "scheme=tides,fee=0,miners=3,accounts=true,names=true,miner-1=settled,miner-2=settled,miner-3=settled,"
                        + "regions=true,regionalServers=1,backups=true,backupHours=24",
                "130:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("for the regional blocks of"));
    }

    /** The upstream stands in for one outage only, so its unassigned money never reaches the payout threshold. */
    @Test
    @Tag(Tags.LONG)
    void aShortPaymentBelowThePayoutThresholdReachesItsMiners() {
        Result result = simulate(
                1991879536,
                "scheme=pps,upstreams=true,sources=own_then_upstream,miners=2,threshold=5000000000,days=3",
                "15:node-outage,90:upstream-pays-short");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator assigns"));
    }

    @Test
    void coinFamilyPoolPaysDespiteOverloadAndServerLoss() {
        Result result = simulate(
                1,
                RELEASED + "family=true,scheme=pplns,backups=true,backupHours=12,minersPayFees=true",
                "5:verifier-overload,30:kill-while-paying,62:lost-server,85:deep-reorganisation");

        assertThat(result.notes()).anyMatch(note -> note.contains("by hand"));
    }

    @Test
    @Tag(Tags.LONG)
    void chainedPaymentsThatAReorganisationReturnsToTheMempoolAreNoShortfall() {
        Result result = Shrinker.runOrFail(Scenario.of(448219591, "family=true,backups=true")
                .withHistory(Event.parse("45:mempool-loss,50:lost-server,80:deep-reorganisation")));

        assertThat(result.notes()).anyMatch(note -> note.contains("flush_txpool"));
        assertThat(result.notes()).noneMatch(note -> note.contains("FUNDS_SHORTFALL"));
    }

    @Test
    void ownersRedirectTheirPayoutsButThievesDoNotDespiteARestore() {
        Result result = simulate(
                1,
                "scheme=pplns,direct=false,merged=true,backups=true,backupHours=12,accounts=true,names=true,selfService=true,"
                        + "miners=2,miner-1=name,miner-2=name,lastSignUpHour=0,addressDelayHours=2,stepsBehindRestore=0,routineAccountChanges=false",
                "6:stolen-link,14:stolen-link,20:approved-request,28:stolen-link,30:kill,36:owner-request,47:stolen-link,62:restore,84:approved-request");
        for (String event :
                List.of("approves the address", "revokes the link", "cancels a thief's", "the operator resumes")) {
            assertThat(result.notes()).anyMatch(note -> note.contains(event));
        }
    }

    @Test
    @Tag(Tags.LONG)
    void openingBalancesArePaidOnceAlthoughTheirImportIsRepeatedAndARestoreLosesIt() {
        Result result = simulate(
                1,
                "scheme=pplns,backups=true,backupHours=12,accounts=true,names=true,miners=3,miner-1=split,miner-2=name,"
                        + "miner-3=settled,lastSignUpHour=0,routineAccountChanges=false",
                "40:move-in,41:kill-while-paying,66:restore");
        assertThat(result.notes()).anyMatch(note -> note.contains("a repeated import credits nothing"));
        assertThat(result.notes()).anyMatch(note -> note.contains("may have been credited before"));
    }

    @Test
    void customersOfAnFppsPoolArePaidOnceAndAtTheRightAddressesDespiteARestore() {
        Result result = simulate(
                1,
                RELEASED
                        + "scheme=fpps,maxFees=20,feeMarket=true,merged=true,backups=true,backupHours=12,accounts=true,names=true,"
                        + "miners=5,miner-1=split,miner-2=shared,miner-3=settled,miner-4=address,miner-5=name,dustMiner=false,hardwareFloor=false,declaredMinimum=false,"
                        + "ownFees=true,ownThresholds=false,schedules=false,lastSignUpHour=0,addressDelayHours=2,stepsBehindRestore=4,routineAccountChanges=false,minersPayFees=false",
                "14:kill-while-paying,20:hold-account,30:stolen-key,38:change-own-fee,40:change-addresses,44:rebate,66:restore,85:change-own-fee");
        assertThat(result.notes()).anyMatch(note -> note.contains("fees exceed maxFees"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the application settles"));
        assertThat(result.notes()).anyMatch(note -> note.contains("rebuilds its mirror"));
        assertThat(result.notes()).anyMatch(note -> note.contains("--charge"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator resumes"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"scheme=pplns,merged=true", "scheme=fpps,accounts=true,names=true,miner-5=name,lastSignUpHour=7"
            })
    void regionalSharesArePaidOnceAlthoughTheMainPoolIsRestoredAfterPayingThem(String scheme) {
        Result result = simulate(
                1,
                scheme
                        + ",regions=true,regionalServers=2,maxLagHours=1,miners=5,dustMiner=false,hardwareFloor=false,declaredMinimum=false,"
                        + "backups=true,backupHours=12",
                "6:lost-topics,8:region-restore,12:broker-outage,14:region-kill,76:restore,92:region-wipe");

        assertThat(result.notes()).anyMatch(note -> note.contains("MAIN_POOL_NO_CONTACT"));
        assertThat(result.notes()).anyMatch(note -> note.contains("are booked again"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.* and [1-9]\\d* transactions.*"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator accepts the loss"));
    }

    @Test
    @Tag(Tags.LONG)
    void aDiskThatIsLostWhileASheetIsOpenLeavesThatSheet() {
        Result result = simulate(
                823485736,
                "backups=false,cluster=false,continuousBackup=true,days=1,http=false,mainnet=false,miners=3,smallCapacity=false,upstreams=false",
                "14:stale-target,20:refund,30:kill-while-paying,40:change-fee,70:lost-disk");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("reads sheet") || note.contains("restores the continuous backup"))
                .last()
                .asString()
                .as("the sheet from before the loss is approved without being read again")
                .contains("restores the continuous backup");
    }

    @Test
    @Tag(Tags.LONG)
    void workOfAServerThatWasGivenUpOpensASecondSheet() {
        Result result = simulate(
                529122321,
                "scheme=pplns,miners=3,regions=true,regionalServers=1,maxLagHours=0,impatient=true,perfectRecords=true,backups=true,backupHours=12",
                "62:broker-outage,64:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("stops waiting for"));
        assertThat(result.notes()).anyMatch(note -> note.contains("approves sheet 2"));
    }

    @Test
    @Tag(Tags.LONG)
    void workThatArrivesAfterTheNextRestoreIsTakenBackOnItsSheet() {
        Result result = simulate(
                1559444630,
                "scheme=tides,mainnet=true,miners=4,regions=true,maxLagHours=0,impatient=true,backups=true,backupHours=6",
                "30:broker-outage,32:restore,58:restore");

        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.*account=sim[^]]* part=-.*"));
    }

    /** The backup lists a split whose delay a later change has cut off, and the customer returns to it after the restore. */
    @Test
    @Tag(Tags.LONG)
    void aRestoreDoesNotShortenAnAddressDelay() {
        Result result = Shrinker.runOrFail(Scenario.of(
                        442184784,
                        "scheme=tides,signer=false,regions=false,mainnet=false,approvals=false,standbyNode=false")
                .withHistory(Event.parse("359:restore")));

        assertThat(result.notes()).anyMatch(note -> note.contains("-of-a-thief"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator resumes"));
    }

    /** With a merged-mining commitment, the smallest coinbase has room for only one payee. */
    @Test
    void aSoloPoolKeepsItsFeeWhenTheFindersCoinbaseIsSmall() {
        simulate(5, "scheme=solo,direct=true,merged=true,miners=2,smallCoinbasePercent=100,payer=nobody", "none");
    }

    /** The backup has a pending payment, whose input a payment that the backup lacks has spent since. */
    @Test
    @Tag(Tags.LONG)
    void payoutsResumeAfterRestoringAPaymentThatWasCancelledSinceTheBackup() {
        Result result = simulate(
                532930927,
                "scheme=prop,window=1,direct=false,fee=0,miners=8,smallCapacity=true,threshold=500000000,"
                        + "backups=true,backupHours=12,lateRestores=true",
                "42:deep-reorganisation,107:restore");
        assertThat(result.notes()).anyMatch(note -> note.contains("PAYMENT_INPUT_SPENT"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*cancels payment \\d+ for the sheet"));
    }

    /** Raft's elections take real time. */
    @Test
    @Tag(Tags.LONG)
    void manualPaymentsSurviveClusterFailover() {
        Result result =
                simulate(4, "cluster=true,witness=true,scheme=pplns,direct=false,payer=operator,miners=2", "60:kill");

        assertThat(result.notes()).anyMatch(note -> note.contains("paid by hand"));
    }

    /** Raft's elections take real time. */
    @Test
    @Tag(Tags.LONG)
    void theNextLeaderSpendsTheUtxosThatAKilledOneHadLocked() {
        Result result = simulate(
                4,
                "cluster=true,witness=true,scheme=pplns,direct=false,miners=2",
                "20:kill-while-paying,40:kill-while-paying,60:kill-while-paying");

        assertThat(result.notes()).anyMatch(note -> note.contains("killed at SIGNED"));
    }

    /** Raft's elections take real time. */
    @Test
    @Tag(Tags.LONG)
    void aClusterLosesNoShareToAPowerLossOrALostDisk() {
        Result result = simulate(
                4, "cluster=true,witness=true,scheme=pps,miners=2", "2:power-loss,6:kill,44:follower-loses-disk");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator starts node"));
    }
}
