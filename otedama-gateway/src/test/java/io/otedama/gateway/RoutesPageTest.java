package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.PublicAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual lists every route once, with the permission that it requires. */
class RoutesPageTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `((?:GET|POST|PUT|DELETE) /[^`]+)` \\| `?([a-z:]+)`? \\|");

    /** The WebSocket route does its own authorization. */
    private static final String LIVE = "GET /api/v1/live";

    @Test
    void manualListsEveryRouteWithItsPermission() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        Matcher row = ROW.matcher(Files.readString(Path.of("../docs/reference/http.md")));
        while (row.find()) {
            assertThat(listed.put(row.group(1), row.group(2))).as(row.group(1)).isNull();
        }
        Map<String, String> served = new TreeMap<>(Map.of(LIVE, "pool"));
        try (GatewayRig rig = GatewayRig.open(PublicAccess.MINERS)) {
            for (ApiRoute route : rig.gateway.routes()) {
                served.put(route.method() + " " + route.path(), access(route.permission()));
            }
        }
        assertThat(listed).isEqualTo(served);
    }

    private static String access(Permission permission) {
        return switch (permission) {
            case OPEN -> "open";
            case POOL, POOL_OR_LINK -> "pool";
            case MINERS, ACCOUNT, ACCOUNT_OF_WHAT_IS_FOUND -> "miners";
            case OWNER -> "owner";
            case OWN_ACCOUNT -> "miner";
            case ACCOUNTS_WRITE -> "accounts:write";
            case ADMIN_READ, ACCOUNTS_READ -> "admin:read";
            case ADMIN_WRITE -> "admin:write";
        };
    }
}
