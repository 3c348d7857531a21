package io.otedama.gateway;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * The component health of a scripted pool: most components are up, but one daemon and one peer pool are unreachable.
 */
final class ScriptedHealth {
    private ScriptedHealth() {}

    static JsonArray components() {
        return new JsonArray()
                .add(component("journal", "UP", "record 48,211,904 is durable")
                        .put("facts", new JsonObject().put("segments", "12").put("fsync p99", "3.1 ms")))
                .add(component("node", "DEGRADED", "one of two nodes answers")
                        .put(
                                "parts",
                                new JsonArray()
                                        .add(component("127.0.0.1:9332", "UP", "height 2931482, 14 peers"))
                                        .add(component("127.0.0.1:9432", "DOWN", "connection refused, circuit open"))))
                .add(component("stratum", "UP", "2 ports"))
                .add(component("store", "UP", "0.4 s behind the journal"))
                .add(component("wallet", "UP", "unlocked"))
                .add(component("federation", "DEGRADED", "no link with pool 77aa00ff: Connection refused")
                        .put(
                                "parts",
                                new JsonArray()
                                        .add(peer("pool 1a2b3c4d", "UP", "linked, same block", "2931482"))
                                        .add(peer(
                                                "pool 77aa00ff",
                                                "DEGRADED",
                                                "no link with pool 77aa00ff: Connection refused",
                                                "-1"))));
    }

    private static JsonObject peer(String name, String status, String detail, String height) {
        JsonObject facts = new JsonObject().put("height", height);
        return component(name, status, detail)
                .put("facts", height.equals("-1") ? facts : facts.put("block", "00ab".repeat(16)));
    }

    private static JsonObject component(String name, String status, String detail) {
        return new JsonObject()
                .put("component", name)
                .put("status", status)
                .put("detail", detail)
                .put("facts", new JsonObject())
                .put("parts", new JsonArray());
    }
}
