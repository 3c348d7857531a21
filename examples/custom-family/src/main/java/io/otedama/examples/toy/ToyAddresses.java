package io.otedama.examples.toy;

import io.otedama.chain.AddressFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Toycoin's address format: {@code toy} followed by a lower-case name. A real format needs a checksum to catch typing
 * errors.
 */
final class ToyAddresses implements AddressFormat {
    private static final Pattern ADDRESS = Pattern.compile("toy[a-z]{1,20}");

    @Override
    public byte[] decode(String text) {
        if (!ADDRESS.matcher(text).matches()) {
            throw new IllegalArgumentException("is not 'toy' followed by 1 to 20 lower-case letters");
        }
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public Optional<String> encode(byte[] payee) {
        return Optional.of(new String(payee, StandardCharsets.US_ASCII)).filter(ADDRESS.asMatchPredicate());
    }

    @Override
    public boolean resembles(String text) {
        return text.startsWith("toy");
    }
}
