package io.otedama.chain;

import java.util.List;

/**
 * Names the {@code getblocktemplate} fields in which a chain states extra coinbase requirements, such as masternode
 * payments. A dot in a name selects a nested field. Immutable.
 *
 * @param payees the payments required from the block reward
 * @param payload the field with the coinbase's extra payload; empty if there is none
 * @param payloadVersion the transaction version of a coinbase with that payload
 * @param blockTarget the field with the compact real-time target that nodes currently enforce; empty if the header's
 *     target suffices
 * @param awaited fields of which a template must contain at least one to be mined. A node may serve templates before it
 *     can fill in these fields, and other nodes would reject blocks built from such templates
 */
public record CoinbaseDemands(
        List<Payees> payees, String payload, int payloadVersion, String blockTarget, List<String> awaited) {
    /** No extra requirements, as on most chains. */
    public static final CoinbaseDemands NONE = new CoinbaseDemands(List.of(), "", 0, "");

    /**
     * The template fields that describe required coinbase payments.
     *
     * @param field the field that holds an object or a list of objects
     * @param script the subfield with an output script, an address, or a list of alternative addresses
     * @param amount the subfield with the amount in base units
     * @param extra true: {@code coinbasevalue} does not include the amount
     */
    public record Payees(String field, String script, String amount, boolean extra) {
        /** Creates payees whose amounts are included in {@code coinbasevalue}. */
        public Payees(String field, String script, String amount) {
            this(field, script, amount, false);
        }
    }

    public CoinbaseDemands {
        payees = List.copyOf(payees);
        awaited = List.copyOf(awaited);
    }

    /** Creates requirements without awaited fields. */
    public CoinbaseDemands(List<Payees> payees, String payload, int payloadVersion, String blockTarget) {
        this(payees, payload, payloadVersion, blockTarget, List.of());
    }
}
