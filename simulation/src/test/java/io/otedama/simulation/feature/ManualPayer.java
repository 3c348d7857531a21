package io.otedama.simulation.feature;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.simulation.world.World;
import java.io.UncheckedIOException;
import java.math.BigDecimal;

/** An operator who pays by hand, with the steps in {@code docs/payments.md}. */
public final class ManualPayer {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final World world;

    ManualPayer(World world) {
        this.world = world;
    }

    void pay() {
        world.host().stop();
        for (JsonNode account : plan(world).path("accounts")) {
            if (account.path("paid-now").asBoolean()) {
                String address = account.path("address").asText();
                long amount = account.path("payable").asLong();
                String txid = world.coin().send(address, amount);
                world.host()
                        .command(
                                "payout",
                                "paid",
                                txid,
                                address + "="
                                        + BigDecimal.valueOf(
                                                        amount, world.coin().decimals())
                                                .toPlainString());
            }
        }
        world.note("the operator has paid by hand");
        world.supervise();
    }

    /** Returns the output of {@code payout plan} for the stopped pool. */
    public static JsonNode plan(World world) {
        try {
            return JSON.readTree(
                    world.host().command("payout", "plan", "--json").get(0));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
