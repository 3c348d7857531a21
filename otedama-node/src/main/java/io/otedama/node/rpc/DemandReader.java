package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Amount;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseDemands;
import io.otedama.chain.CoinbaseDemands.Payees;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.error.AddressException;
import io.otedama.error.NodeException;
import io.otedama.internal.NotReadyException;
import io.otedama.internal.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a chain's mandatory coinbase outputs from a template, using the fields named in the chain definition, and
 * detects requirements that the definition does not cover.
 */
final class DemandReader {
    /**
     * The template fields in which nodes list additional coinbase payees (eCash, Dash and their forks) or supply a
     * complete coinbase.
     */
    private static final List<String> REQUIREMENT_FIELDS = List.of(
            "coinbasetxn",
            "coinbase_payload",
            "coinbasedevreward",
            "founder",
            "masternode",
            "minerfund",
            "payee",
            "stakingrewards",
            "superblock");

    private final Fields fields;
    private final @Nullable Network network;
    private final CoinbaseDemands demands;
    private final List<String> outputs;
    private final Set<String> coveredFields;

    /** @param network null if there is no chain definition, so that no requirement is covered */
    DemandReader(Fields fields, @Nullable Network network) {
        this.fields = fields;
        this.network = network;
        this.demands = network == null ? CoinbaseDemands.NONE : network.rules().demands();
        this.outputs = network == null ? List.of() : network.rules().templateOutputs();
        this.coveredFields = new TreeSet<>(outputs);
        demands.payees().forEach(payees -> coveredFields.add(payees.field()));
        coveredFields.add(demands.payload());
        coveredFields.add(demands.blockTarget().split("\\.", 2)[0]);
    }

    void rejectUnmet() {
        for (String demand : REQUIREMENT_FIELDS) {
            if (isUnmet(demand)) {
                throw new NodeException(
                        fields.where() + "." + demand + " " + CoinRpc.UNMET_DEMAND, Fields.UNUSABLE_REMEDY, null);
            }
        }
    }

    /**
     * Checks that the template has the fields that the chain definition waits for.
     *
     * @throws NodeException a transient error, while the node lacks data that its template needs
     */
    void requireAwaitedFields() {
        List<String> awaited = demands.awaited();
        if (!awaited.isEmpty()
                && awaited.stream().allMatch(path -> at(fields.object(), path).isEmpty())) {
            throw new NotReadyException(
                    fields.where() + " has no " + String.join(" or ", awaited)
                            + " yet, without which other nodes reject a block; the node receives it from its peers after startup");
        }
    }

    /** Returns whether a field has content that the chain definition does not cover. */
    boolean isUnmet(String field) {
        return hasUncoveredContent(fields.object().path(field), field);
    }

    /**
     * Returns whether a value has content that the chain definition does not cover. Values that are present but
     * entirely empty do not count: Dash forks send those until masternode payments start.
     */
    private boolean hasUncoveredContent(JsonNode value, String path) {
        if (coveredFields.contains(path)) {
            return false;
        }
        if (value.isArray()) {
            return Streams.of(value).anyMatch(part -> hasUncoveredContent(part, path));
        }
        if (value.isObject()) {
            return value.properties().stream()
                    .anyMatch(part -> hasUncoveredContent(part.getValue(), path + "." + part.getKey()));
        }
        return !List.of("", "null", "false", "0").contains(value.asText());
    }

    /** Returns the scripts of the required zero-value outputs. */
    List<byte[]> outputs() {
        return outputs.stream().filter(fields::has).map(fields::bytes).toList();
    }

    List<BlockTemplate.Payment> payments() {
        return demands.payees().stream()
                .flatMap(payees -> payments(payees).stream())
                .toList();
    }

    /** Returns the total, in base units, of the payments that {@code coinbasevalue} includes. */
    long paymentsIncludedInValue() {
        return demands.payees().stream()
                .filter(payees -> !payees.extra())
                .flatMap(payees -> payments(payees).stream())
                .mapToLong(BlockTemplate.Payment::value)
                .sum();
    }

    private List<BlockTemplate.Payment> payments(Payees payees) {
        List<BlockTemplate.Payment> payments = new ArrayList<>();
        JsonNode payeeNodes = at(fields.object(), payees.field());
        for (JsonNode payee : payeeNodes.isArray() ? payeeNodes : List.of(payeeNodes)) {
            JsonNode amount = at(payee, payees.amount());
            JsonNode recipient = at(payee, payees.script());
            if (recipient.isArray() && recipient.isEmpty()) {
                continue; // A disabled fund still reports an amount.
            }
            if (amount.canConvertToLong() && amount.longValue() > 0 && amount.longValue() <= Amount.MAX_UNITS) {
                payments.add(new BlockTemplate.Payment(amount.longValue(), script(payees, recipient)));
            } else if (hasUncoveredContent(amount, "")) {
                throw fields.invalid(payees.field(), "has an invalid amount: " + amount);
            }
        }
        return payments;
    }

    private byte[] script(Payees payees, JsonNode script) {
        String text = (script.isArray() ? script.path(0) : script).asText("");
        if (text.matches("([0-9a-f]{2})+")) {
            return fields.decode(payees.field(), text);
        }
        try {
            return Address.parse(text, Objects.requireNonNull(network)).script();
        } catch (AddressException e) {
            throw fields.invalid(payees.field(), "has an invalid payee: " + e.getMessage());
        }
    }

    void addPayload(BlockTemplate.Builder template) {
        if (!demands.payload().isEmpty() && fields.has(demands.payload())) {
            byte[] payload = fields.bytes(demands.payload());
            if (payload.length > 0) {
                template.coinbasePayload(demands.payloadVersion(), payload);
            }
        }
    }

    /** Returns the real-time target that a block must currently meet, if the template has one. */
    Optional<Target> blockTarget() {
        String compact = at(fields.object(), demands.blockTarget()).asText("");
        return compact.matches("[0-9a-f]{8}")
                ? Optional.of(Target.ofCompact(Integer.parseUnsignedInt(compact, 16)))
                : Optional.empty();
    }

    private static JsonNode at(JsonNode object, String path) {
        return object.at('/' + path.replace('.', '/'));
    }
}
