package io.otedama.stratum.template;

import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hex;
import java.util.Arrays;

/**
 * How a template's coinbase script begins: the height (BIP 34), and what the provider wants behind it.
 *
 * @param aux usually empty; {@code 00} at heights below 17, where the script would be too short
 */
@SuppressWarnings({"ArrayRecordComponent", "removal"}) // handed on, never compared
record CoinbasePrefix(int height, byte[] aux) {
    /** @throws RefusedTemplateException when it does not begin with a height as consensus wants it written */
    static CoinbasePrefix read(byte[] prefix) throws RefusedTemplateException {
        int height = CoinbaseHeight.read(prefix);
        if (height == CoinbaseHeight.NONE) {
            throw new RefusedTemplateException("coinbase_prefix " + Hex.encode(prefix)
                    + ": it does not begin with a height in its shortest form (BIP 34)");
        }
        return new CoinbasePrefix(
                height, Arrays.copyOfRange(prefix, CoinbaseHeight.write(height).length, prefix.length));
    }
}
