package io.otedama.pool.settings;

import io.otedama.internal.RecordCopy;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The addresses that one pool listens on, by their keys: each port can be had once. For one thread. */
final class ListenAddresses {
    private final Problems problems;
    private final Map<String, InetSocketAddress> taken = new LinkedHashMap<>();

    private ListenAddresses(Problems problems) {
        this.problems = problems;
    }

    /**
     * The settings, where HTTP gives way if nobody asked for its address.
     *
     * @param problems gets a mistake for each address that an earlier key has
     */
    static PoolSettings apart(PoolSettings settings, Problems problems) {
        ListenAddresses places = new ListenAddresses(problems);
        settings.places().forEach(places::take);
        HttpPort http = settings.http();
        if (http != null && !http.chosen() && places.holder(http.listen()).isPresent()) {
            return RecordCopy.with(settings, Map.of("http", http.onFreePort()));
        }
        if (http != null) {
            places.take("http", http.listen());
        }
        return settings;
    }

    private void take(String key, @Nullable InetSocketAddress address) {
        if (address == null) { // it has a mistake, which was noted
            return;
        }
        holder(address)
                .ifPresent(other -> problems.add(
                        key,
                        ListenAddress.show(address, address.getPort()) + " is taken by " + problems.written(other),
                        "Give one of the two another port"));
        taken.put(key, address);
    }

    private Optional<String> holder(InetSocketAddress address) {
        return taken.entrySet().stream()
                .filter(other -> other.getValue().getPort() == address.getPort() && address.getPort() != 0)
                .filter(other -> overlap(other.getValue().getAddress(), address.getAddress()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean overlap(InetAddress a, InetAddress b) {
        return a.equals(b) || isAmong(a, b) || isAmong(b, a);
    }

    /** {@code [::]} is every address, {@code 0.0.0.0} every one of IPv4. */
    private static boolean isAmong(InetAddress one, InetAddress all) {
        return all.isAnyLocalAddress() && (all instanceof Inet6Address || one instanceof Inet4Address);
    }
}
