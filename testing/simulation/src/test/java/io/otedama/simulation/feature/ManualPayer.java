package io.otedama.simulation.feature;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.OfflineLedger;
import io.otedama.operator.PayoutWaitQuery;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.World;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An operator who pays by hand, with the steps in {@code docs/guides/manual-payments.md}. */
public final class ManualPayer {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Allows for a shallow reorganisation while the backup's blocks mature. */
    private static final int SPARE_STEPS = 6;

    /** The issues during which the pool makes no plan, or warns against paying from it. */
    private static final List<String> HOLDS =
            List.of("blocks: BLOCKS_LOST", "payments: PAYMENTS_HELD_BY_POOL", "restore: RESTORE_OPEN");

    private final World world;
    private final OwnEntries<Sent> payments;

    /** Each step has a block, which the pool sees if it can reach its node. */
    private int stepsToMaturity;

    private boolean isHeld;

    private record Sent(String txid, String address, long amount) {}

    ManualPayer(World world) {
        this.world = world;
        this.payments =
                world.restores().keepRecord((draft, sent) -> draft.addPayment(sent.txid, sent.address, sent.amount));
        world.on(World.Hook.RESTORED, () -> {
            stepsToMaturity = world.coin().maturity() + SPARE_STEPS;
            isHeld = true;
        });
        world.on(World.Hook.DISK_REPLACED, () -> isHeld = true);
    }

    /** Without a sheet, books each lost payment again once the backup's blocks have matured, as far as the balance covers it. */
    void repeatLostBookings() {
        if (world.restores().usesSheet()
                || payments.lost().isEmpty()
                || !world.isReachable(world.coin())
                || --stepsToMaturity > 0) {
            return;
        }
        while (!payments.lost().isEmpty() && world.host().isUp()) {
            Sent lost = payments.lost().remove();
            long owed = world.poolCoin(world.coin())
                    .balance(lost.address)
                    .map(OfflineLedger.Balance::payable)
                    .orElse(0L);
            if (owed > 0) {
                world.note("the operator repeats the booking of " + lost.txid);
                book(lost, Math.min(lost.amount, owed));
            }
        }
    }

    private void book(Sent sent, long amount) {
        String coins = BigDecimal.valueOf(amount, world.coin().decimals()).toPlainString();
        book(world, sent.txid, List.of(sent.address + "=" + coins));
        payments.add(sent);
    }

    /** Only its running leader can write to a cluster's journal, and a restored plan lists balances that were paid. */
    boolean canPay() {
        if (world.host().isUp()) {
            isHeld = Issue.of(world.host().health()).stream().map(Issue::key).anyMatch(HOLDS::contains)
                    || isPlanRejected();
        }
        return !isHeld && payments.lost().isEmpty() && (world.host().isUp() || !isCluster());
    }

    /** A pool shows no plan until it has checked a restored backup, and its servers can report a copy of it. */
    private boolean isPlanRejected() {
        return world.poolCoin(world.coin())
                        .treasury()
                        .operatorLedger()
                        .preview(new PayoutWaitQuery())
                        .reason()
                != null;
    }

    private boolean isCluster() {
        return world.choices().isChosen("cluster");
    }

    void pay() {
        if (!isCluster()
                && (!world.host().isUp()
                        || world.host().pool().outlooks().get(0).coinbasePays())) {
            world.host().stop();
        }
        for (JsonNode account : plan(world).path("accounts")) {
            if (account.path("paid-now").asBoolean()) {
                String address = account.path("address").asText();
                long amount = account.path("payable").asLong();
                book(new Sent(world.coin().send(address, amount), address, amount), amount);
            }
        }
        world.note("the operator has paid by hand");
        world.supervise();
    }

    /** Runs {@code payout paid}. A running pool picks up the request on a timer. */
    public static void book(World world, String txid, List<String> arguments) {
        String[] command = Stream.concat(Stream.of("payout", "paid", txid), arguments.stream())
                .toArray(String[]::new);
        world.time().runWithTimers(() -> world.host().command(command));
    }

    /** Returns the output of {@code payout plan}, which may ask the running pool to upload its backup. */
    private static JsonNode plan(World world) {
        List<String> output = new ArrayList<>();
        world.time().runWithTimers(() -> output.addAll(world.host().command("payout", "plan", "--json")));
        try {
            return JSON.readTree(output.get(0));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
