package io.otedama.pool.init;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds this host's addresses on the local network by listing its interfaces, without sending any packet. */
final class LanAddresses {
    /** Matches container and virtual machine bridges and VPN tunnels, which a miner on the LAN cannot reach. */
    private static final Pattern VIRTUAL = Pattern.compile(
            "(?i)^(?:docker|br-|veth|virbr|vbox|vmnet|lxc|lxd|cni|podman|bridge\\d|u?tun|tap|wg|tailscale|zt)"
                    + "|hyper-v|virtualbox|vmware|wireguard");

    private LanAddresses() {}

    /**
     * One address of a network interface.
     *
     * @param device the interface's name as the system displays it
     */
    record InterfaceAddress(String device, InetAddress address) {}

    /** Returns the IPv4 addresses that a miner could use, the likeliest first. */
    static List<InetAddress> ofThisHost() {
        List<InterfaceAddress> all = new ArrayList<>();
        try {
            for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
                if (device.isUp()) {
                    device.inetAddresses()
                            .forEach(address ->
                                    all.add(new InterfaceAddress(String.valueOf(device.getDisplayName()), address)));
                }
            }
        } catch (SocketException e) {
            return List.of(); // The instructions then show a placeholder.
        }
        return rank(all);
    }

    static List<InetAddress> rank(List<InterfaceAddress> all) {
        List<InterfaceAddress> usable = all.stream()
                .filter(entry -> entry.address() instanceof Inet4Address)
                .filter(entry ->
                        !entry.address().isLoopbackAddress() && !entry.address().isLinkLocalAddress())
                .toList();
        List<InterfaceAddress> physical = usable.stream()
                .filter(entry -> !VIRTUAL.matcher(entry.device()).find())
                .toList();
        return (physical.isEmpty() ? usable : physical)
                .stream()
                        .map(InterfaceAddress::address)
                        .sorted(Comparator.comparing(address -> !address.isSiteLocalAddress()))
                        .toList();
    }
}
