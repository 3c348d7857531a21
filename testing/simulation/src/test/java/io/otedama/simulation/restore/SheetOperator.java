package io.otedama.simulation.restore;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.Treasury;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Restores.Stage;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Reads, edits and approves one coin's reconciliation sheets, as {@code docs/appendix/old-copies.md} says. */
final class SheetOperator {
    private static final List<Integer> STEPS_BEFORE_APPROVAL = List.of(0, 1, 3, 8);

    private final World world;
    private final Coin coin;
    private final SheetOracle oracle;
    private final SheetFunds funds;
    private final SplittableRandom random;

    /** The sheet that the operator has read and will approve; null if there is none. */
    private SheetDraft read;

    private int approvalStep;
    private boolean wasRejected;

    /** Whether the pool was killed before it had confirmed the approval of {@link #read}. */
    private boolean isInterrupted;

    SheetOperator(World world, Coin coin) {
        this.world = world;
        this.coin = coin;
        this.oracle = new SheetOracle(world, coin);
        this.funds = new SheetFunds(world, coin);
        this.random = world.choices().random("sheets of " + coin.name());
        world.on(World.Hook.RESTORED, () -> read = null);
        world.on(World.Hook.AFTER_MINING, this::approveIfDue);
        world.on(World.Hook.STARTED, () -> {
            if (isInterrupted) {
                approveIfDue();
            }
        });
    }

    /** Follows the remedy. A sheet that was rejected as stale is read again and approved at once. */
    void reconcile() {
        if (read == null) {
            read = treasury().reconciliation(Edits.NONE).flatMap(this::edit).orElse(null);
            int steps = STEPS_BEFORE_APPROVAL.get(random.nextInt(STEPS_BEFORE_APPROVAL.size()));
            approvalStep = world.step() + (wasRejected ? 0 : steps);
            approveIfDue();
        }
    }

    /** Returns nothing if the sheet cannot be approved yet. */
    private Optional<SheetDraft> edit(Reconciliation unedited) {
        SheetDraft draft = new SheetDraft(coin, unedited);
        for (Stage stage : Stage.values()) {
            if (stage == Stage.PARTS) {
                oracle.fillParts(draft);
            }
            world.restores().edit(stage, draft);
            if (!show(draft)) {
                return Optional.empty();
            }
        }
        if (!draft.shown().problems().isEmpty()) { // Some only ask for that confirmation.
            world.note("the operator confirms the part of pool:fee");
            draft.confirmPart("pool:fee");
            if (!show(draft)) {
                return Optional.empty();
            }
        }
        if (!draft.shown().problems().isEmpty()) {
            funds.solve(draft.shown());
            return Optional.empty();
        }
        world.note("the operator reads " + describe(draft));
        oracle.checkProposal(draft.shown());
        return Optional.of(draft);
    }

    /** Reads the sheet with the edits so far, and returns whether its amounts are complete. */
    private boolean show(SheetDraft draft) {
        Optional<Reconciliation> sheet =
                world.host().isUp() ? treasury().reconciliation(draft.edits()) : Optional.empty();
        sheet.ifPresent(shown -> {
            draft.show(shown);
            shown.waitsFor().forEach(reason -> world.noteOnce("the sheet of " + coin.name() + " waits: " + reason));
        });
        return sheet.filter(shown -> shown.waitsFor().isEmpty()).isPresent();
    }

    private String describe(SheetDraft draft) {
        Reconciliation sheet = draft.shown();
        return "sheet " + sheet.number() + " of " + coin.name() + ", with "
                + sheet.income().size() + " incomes and "
                + sheet.transactions().size() + " transactions: " + sheet.rows() + ", " + draft.edits();
    }

    private void approveIfDue() {
        if (read == null || world.step() < approvalStep || !world.host().isUp()) {
            return;
        }
        SheetDraft draft = read;
        boolean isApproved = world.operator().attempt(() -> approve(draft));
        isInterrupted = !world.host().isUp();
        if (isInterrupted) {
            return;
        }
        read = null;
        wasRejected = !isApproved;
        if (isApproved) {
            world.note("the operator approves sheet " + draft.shown().number() + " of " + coin.name());
            oracle.onApproved(draft.shown());
            world.restores().approved(draft);
        }
    }

    private void approve(SheetDraft draft) {
        Reconciliation shown = draft.shown();
        Optional<Reconciliation> present =
                isInterrupted ? Optional.empty() : treasury().reconciliation(draft.edits());
        treasury().reconcile(shown.id(), draft.edits());
        if (present.isPresent() && !bookedAmounts(present.get()).equals(bookedAmounts(shown))) {
            throw new AssertionError("the pool has approved " + shown + ", which had changed to " + present.get());
        }
    }

    /** Neither the pool's own restored balances nor the wallet's times of sending decide an amount. */
    private static List<Object> bookedAmounts(Reconciliation sheet) {
        List<Object> rows = sheet.rows().stream()
                .<Object>map(row -> row.account().startsWith("pool:") ? Map.entry(row.account(), row.part()) : row)
                .toList();
        List<List<?>> transactions = sheet.transactions().stream()
                .<List<?>>map(
                        sent -> Arrays.asList(sent.txid(), sent.amount(), sent.fee(), sent.kind(), sent.account()))
                .toList();
        return List.of(sheet.income(), transactions, rows);
    }

    private Treasury treasury() {
        return world.poolCoin(coin).treasury();
    }
}
