package io.otedama.signer;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.signer.policy.RejectedRequestException;
import io.otedama.spi.TxOutPoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts addresses and UTXOs to and from the strings by which the policy knows them. */
final class PolicyKeys {
    private PolicyKeys() {}

    static String script(Address address) {
        return Hex.encode(address.script());
    }

    /** Rejects a list that has one script twice, in any spelling. */
    static Map<String, Long> byScript(List<Map.Entry<Address, Long>> amounts) {
        Map<String, Long> byScript = new LinkedHashMap<>();
        for (Map.Entry<Address, Long> amount : amounts) {
            if (byScript.put(script(amount.getKey()), amount.getValue()) != null) {
                throw new RejectedRequestException(amount.getKey() + " is listed twice; give its total once");
            }
        }
        return byScript;
    }

    static Optional<Address> address(String script, Network network) {
        return Address.ofScript(Hex.decode(script), network);
    }

    /** Returns a script's address, or the script itself if it has none. */
    static String describe(String script, Network network) {
        return address(script, network).map(Address::canonical).orElse(script);
    }

    static Map<String, Long> byAddress(Map<String, Long> byScript, Network network) {
        Map<String, Long> byAddress = new TreeMap<>();
        byScript.forEach((script, amount) -> byAddress.put(describe(script, network), amount));
        return byAddress;
    }

    static TxOutPoint outPoint(String key) {
        int colon = key.indexOf(':');
        return new TxOutPoint(
                Hash256.ofDisplay(key.substring(0, colon)), Integer.parseUnsignedInt(key.substring(colon + 1)));
    }
}
