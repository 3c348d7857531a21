package io.otedama.pool.init;

import static io.otedama.operation.Operation.ACCOUNT_IMPORT;

import io.otedama.pool.input.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The last thing that {@code init} prints: what to enter in a miner, and where the dashboard is. Immutable. */
final class MinerInstructions {
    private final PoolPlan plan;
    private final List<InetAddress> lan;

    /** @param lan this host's addresses, the likeliest first */
    MinerInstructions(PoolPlan plan, List<InetAddress> lan) {
        this.plan = plan;
        this.lan = List.copyOf(lan);
    }

    List<String> lines() {
        String host = host(plan.listen());
        int port = plan.listen().getPort();
        List<String> lines = new ArrayList<>(plan.upstreams().instructions());
        if (plan.mode() == Mode.HOSTING) {
            lines.add("Add your customers on the Operator page, or with " + ACCOUNT_IMPORT.command()
                    + "; see docs/start/host-customers.md");
        }
        lines.addAll(List.of(
                "Enter this in your miner:",
                "  Stratum host  " + host,
                "  Stratum port  " + port,
                "  or as a URL   stratum+tcp://" + host + ":" + port,
                "  User          " + user(),
                "  Password      x"));
        InetSocketAddress http = plan.http();
        if (http != null) {
            lines.add("Dashboard: http://" + host(http) + ":" + http.getPort() + "/");
            if (plan.mode() == Mode.HOSTING) {
                lines.add("It is private. Sign in with the admin key that the pool prints at its first start.");
            }
        }
        if (plan.listen().getAddress().isAnyLocalAddress()) {
            addAddressNotes(lines);
        }
        return lines;
    }

    private void addAddressNotes(List<String> lines) {
        if (lan.size() > 1) {
            lines.add("Other addresses of this host: "
                    + lan.stream().skip(1).map(InetAddress::getHostAddress).collect(Collectors.joining(", ")));
        }
        if (lan.stream().anyMatch(address -> !address.isSiteLocalAddress())) {
            lines.add(
                    "This host has an address outside the private ranges; without a firewall, anyone may reach the pool.");
        }
    }

    private String user() {
        if (plan.mode() == Mode.OWN) {
            return "any name, such as rig1";
        }
        if (plan.mode() == Mode.HOSTING) {
            return "CUSTOMER.rig1, with the name of the customer's account";
        }
        boolean addressIsTheMiners = plan.mode() == Mode.SOLO && plan.fee().signum() == 0 && plan.address() != null;
        return addressIsTheMiners
                ? plan.address() + ".rig1"
                : "ADDRESS.rig1, with your own " + plan.chain().name() + " address";
    }

    private String host(InetSocketAddress bound) {
        if (bound.getAddress().isAnyLocalAddress()) {
            return lan.isEmpty() ? "THIS-HOST" : lan.get(0).getHostAddress();
        }
        String shown = ListenAddress.format(bound);
        return shown.substring(0, shown.lastIndexOf(':'));
    }
}
