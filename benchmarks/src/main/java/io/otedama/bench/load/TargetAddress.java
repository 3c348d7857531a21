package io.otedama.bench.load;

import io.otedama.bench.run.LoopbackAddress;
import java.net.InetSocketAddress;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

/** Whom a generator may load. */
final class TargetAddress {

    private TargetAddress() {}

    /**
     * Reads HOST:PORT; every mistake goes to {@code wrong}.
     *
     * @param owned whether the user vouches for a server elsewhere
     */
    static InetSocketAddress parse(String text, boolean owned, List<String> wrong) {
        InetSocketAddress address;
        try {
            address = LoopbackAddress.parse(text);
        } catch (TypeConversionException e) {
            wrong.add("--server: " + e.getMessage());
            return LoopbackAddress.ANY_PORT;
        }
        if (address.getPort() == 0) {
            wrong.add("--server: '" + text + "' is no HOST:PORT");
        }
        if (!address.getAddress().isLoopbackAddress() && !owned) {
            wrong.add("--server: " + address.getAddress().getHostAddress() + " is not this machine."
                    + " A load generator is a weapon; add --i-own-this-server when the server is yours");
        }
        return address;
    }
}
