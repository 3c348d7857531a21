package io.otedama.chain;

import io.otedama.internal.ByteArrays;
import java.util.Arrays;
import java.util.Optional;

/** The Base58Check, Bech32 and CashAddr addresses of a Bitcoin-like network. A payee is an output script. */
record BitcoinAddresses(Network network) implements AddressFormat {
    private static final byte OP_HASH160 = (byte) 0xa9;
    private static final int OP_1 = 0x51;
    private static final int OP_16 = 0x60;

    @Override
    public byte[] decode(String text) {
        return new AddressDecoder(text).script(network).orElseThrow();
    }

    @Override
    public Optional<byte[]> tryDecode(String text) {
        return new AddressDecoder(text).script(network).value();
    }

    @Override
    public boolean resembles(String text) {
        return new AddressDecoder(text).resemblesAddress(network);
    }

    @Override
    public Optional<String> encode(byte[] script) {
        boolean isScriptHash = script.length > 0 && script[0] == OP_HASH160;
        int from = Math.min(script.length, isScriptHash ? 2 : 3);
        byte[] hash = Arrays.copyOfRange(script, from, from + Address.HASH_BYTES);
        if (Arrays.equals(script, AddressDecoder.hashScript(isScriptHash, hash))) {
            return Optional.of(encodeHash(isScriptHash, hash));
        }
        int op = script.length < 4 || script.length > 42 || script[1] != script.length - 2 ? -1 : script[0] & 0xff;
        boolean isWitness = op == 0 || (op >= OP_1 && op <= OP_16);
        if (!isWitness || network.bech32Prefix().isEmpty()) {
            return Optional.empty();
        }
        byte[] program = Bech32.toDigits(Arrays.copyOfRange(script, 2, script.length));
        byte[] digits = ByteArrays.concat(new byte[] {(byte) (op == 0 ? 0 : op - OP_1 + 1)}, program);
        Bech32.Variant variant = op == 0 ? Bech32.Variant.BECH32 : Bech32.Variant.BECH32M;
        return Optional.of(Bech32.encode(network.bech32Prefix(), digits, variant));
    }

    private String encodeHash(boolean isScriptHash, byte[] hash) {
        String prefix = network.rules().cashaddrPrefix();
        int version = isScriptHash ? network.p2shVersions().get(0) : network.p2pkhVersion();
        return prefix.isEmpty()
                ? Base58.encodeChecked(ByteArrays.concat(new byte[] {(byte) version}, hash))
                : CashAddress.encode(prefix, isScriptHash, hash);
    }

    /** Returns the characters that the network's most common kind of address starts with. */
    String usualPrefix() {
        if (!network.bech32Prefix().isEmpty()) {
            return network.bech32Prefix() + "1";
        }
        if (!network.rules().cashaddrPrefix().isEmpty()) {
            return network.rules().cashaddrPrefix() + ":";
        }
        return encodeHash(false, new byte[Address.HASH_BYTES]).substring(0, 1);
    }
}
