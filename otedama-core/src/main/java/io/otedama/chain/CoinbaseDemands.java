package io.otedama.chain;

import java.util.List;

/**
 * Where templates of a chain say what a coinbase needs besides the miner's output, by the names of their fields. A dot leads into an
 * object.
 *
 * @param payees whom it must pay out of the block's value
 * @param payload field with the bytes behind the coinbase; empty: there are none
 * @param payloadVersion version of a coinbase that has them
 * @param blockTarget field with the compact target that nodes ask of a block at this moment; empty: that of its header is enough
 * @param awaited fields of which a template must have one: nodes give it out before they know them, and others refuse its blocks
 */
public record CoinbaseDemands(
        List<Payees> payees, String payload, int payloadVersion, String blockTarget, List<String> awaited) {
    /** Of most chains. */
    public static final CoinbaseDemands NONE = new CoinbaseDemands(List.of(), "", 0, "");

    /**
     * Some that a coinbase must pay.
     *
     * @param field an object, or a list of such
     * @param script field in it: an output script, an address, or a list of addresses of which one will do
     * @param amount field in it: base units
     * @param extra true: {@code coinbasevalue} does not include the amount
     */
    public record Payees(String field, String script, String amount, boolean extra) {
        /** Who are paid out of {@code coinbasevalue}. */
        public Payees(String field, String script, String amount) {
            this(field, script, amount, false);
        }
    }

    public CoinbaseDemands {
        payees = List.copyOf(payees);
        awaited = List.copyOf(awaited);
    }

    /** Of a chain whose templates are always whole. */
    public CoinbaseDemands(List<Payees> payees, String payload, int payloadVersion, String blockTarget) {
        this(payees, payload, payloadVersion, blockTarget, List.of());
    }
}
