package io.otedama.simulation.feature;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.simulation.world.World;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** An operator who pays by hand, with the steps in {@code docs/payments.md}. */
public final class ManualPayer {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final World world;

    ManualPayer(World world) {
        this.world = world;
    }

    /** Only its running leader can write to a cluster's journal. */
    boolean canPay() {
        return world.host().isUp() || !isCluster();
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
                String txid = world.coin().send(address, amount);
                String coins =
                        BigDecimal.valueOf(amount, world.coin().decimals()).toPlainString();
                book(world, txid, List.of(address + "=" + coins));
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

    /** Returns the output of {@code payout plan}. */
    private static JsonNode plan(World world) {
        try {
            return JSON.readTree(
                    world.host().command("payout", "plan", "--json").get(0));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
