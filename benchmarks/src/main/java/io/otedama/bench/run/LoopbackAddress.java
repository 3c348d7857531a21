package io.otedama.bench.run;

import io.otedama.internal.HostPorts;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses {@code HOST:PORT} and requires a loopback host, so that benchmark servers are never exposed to the network.
 */
public final class LoopbackAddress implements ITypeConverter<InetSocketAddress> {
    /** An ephemeral port on the loopback interface. */
    public static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    @Override
    public InetSocketAddress convert(String text) {
        InetSocketAddress address = parse(text);
        if (!address.getAddress().isLoopbackAddress()) {
            throw new TypeConversionException("'" + text + "' is not a loopback address; use 127.0.0.1");
        }
        return address;
    }

    /**
     * Checks that an address, if there is one, is a loopback address.
     *
     * @throws IllegalArgumentException with the given message if it is not
     */
    public static void require(@Nullable InetSocketAddress address, String message) {
        if (address != null && (address.isUnresolved() || !address.getAddress().isLoopbackAddress())) {
            throw new IllegalArgumentException(message);
        }
    }

    /**
     * Parses an address on any host.
     *
     * @throws TypeConversionException if the text is not {@code HOST:PORT}, or the host is unknown
     */
    public static InetSocketAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        int port = HostPorts.port(text.substring(colon + 1));
        if (colon < 1 || port < 0) {
            throw new TypeConversionException("'" + text + "' is not HOST:PORT; write 127.0.0.1:PORT");
        }
        InetSocketAddress address = new InetSocketAddress(text.substring(0, colon), port);
        if (address.isUnresolved()) {
            throw new TypeConversionException("host '" + address.getHostString() + "' is unknown; use 127.0.0.1");
        }
        return address;
    }
}
