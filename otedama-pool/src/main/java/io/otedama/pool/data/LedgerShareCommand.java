package io.otedama.pool.data;

import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.LEDGER_SHARE;

import io.otedama.OfflineCoin;
import io.otedama.RewardSharing;
import io.otedama.RewardSharing.Method;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.offline.AccountSetup;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.RewardSharingAction;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.amounts.PaidAmounts;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ledger share} command: credits recovered rewards to miners, or writes them off. */
@Command(
        name = "share",
        description =
                "Shares the rewards that `ledger rewards` lists as unassigned, by the payout scheme or by a list, or writes them off.",
        footer = {
            "",
            "Give exactly one of --by-scheme, --write-off and a list. After a restore, use 'ledger reconcile' instead.",
            "",
            "Example:",
            "  ledger share --by-scheme --reason 'recovered block' --dry-run",
            "",
            "Manual: docs/runbooks/payments.md#an-unknown-reward"
        })
public final class LedgerShareCommand extends BookingCommand<RewardSharing.Report> {
    @Option(
            names = "--block",
            paramLabel = "HASH",
            description = "Only the reward of this block. A list needs it if several rewards are unassigned.")
    private @Nullable String block;

    @Option(
            names = "--by-scheme",
            description = "Credits those whom the payout scheme would pay for a block found now.")
    private boolean byScheme;

    @Option(names = "--write-off", description = "Moves the rewards to pool:fee.")
    private boolean writeOff;

    @Parameters(
            paramLabel = "ACCOUNT=AMOUNT",
            description =
                    "An address or account name with its credit in coins, or @FILE with such a list. The rest goes to pool:fee.")
    private List<String> payees = new ArrayList<>();

    public LedgerShareCommand() {
        super(RewardSharing.Report.class);
    }

    @Override
    protected OperatorAction<RewardSharing.Report> action(Network chain) {
        return new RewardSharingAction(new RewardSharing(
                blockHash(),
                sharingMethod(),
                PaidAmounts.parse(payees, chain.rules().ticker(), output()::printWarning),
                reason()));
    }

    /** Only the primary coin's ledger knows how far the regional servers are booked. */
    @Override
    protected AccountSetup accountSetup(JournalSource journal, LedgerStore snapshots) {
        return new AccountSetup(
                Stream.of(ledgerChain(journal, snapshots), OfflineCoin.OWN.requireNetwork(journal, snapshots))
                        .distinct()
                        .map(AccountSetup.Coin::unconfigured)
                        .toList(),
                super.accountSetup(journal, snapshots).addressDelay());
    }

    private @Nullable Hash256 blockHash() {
        String text = block;
        return text == null
                ? null
                : Calls.parsed(() -> Hash256.ofDisplay(text.strip()))
                        .orElseThrow(() -> new ConfigurationException(
                                "--block", "is not a block hash", "Copy it from " + suggest(LEDGER_REWARDS.command())));
    }

    private Method sharingMethod() {
        if (Stream.of(byScheme, writeOff, !payees.isEmpty())
                        .filter(isGiven -> isGiven)
                        .count()
                != 1) {
            throw new ConfigurationException(
                    String.join(" ", LEDGER_SHARE.commandWords()),
                    "needs exactly one way to share the rewards",
                    "Give --by-scheme, --write-off, or a list of ACCOUNT=AMOUNT");
        }
        if (byScheme) {
            return Method.SCHEME;
        }
        return writeOff ? Method.WRITE_OFF : Method.LIST;
    }

    @Override
    protected void print(RewardSharing.Report report, Network chain) {
        if (isJson()) {
            output().json(report);
            return;
        }
        output().printResult("share: blocks=" + report.blocks().size() + " amount=" + report.amount() + " accounts="
                + report.credits().size() + " record=" + Objects.toString(report.record(), "none") + " alreadyPaid="
                + report.alreadyPaid());
        TextTable table = new TextTable("account", ">credit");
        report.credits()
                .forEach((account, credit) ->
                        table.row(account, CoinUnit.of(chain).format(credit)));
        output().table(table);
    }
}
