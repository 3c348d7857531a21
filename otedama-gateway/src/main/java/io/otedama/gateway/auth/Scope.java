package io.otedama.gateway.auth;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A permission that a credential grants. No scope implies another, except as {@link #includes} says. */
public enum Scope {
    /** Reading everything except the admin routes. */
    READ("read"),
    /** Reading one account, the credential's subject. */
    MINER("miner"),
    /** Reading the admin routes. */
    ADMIN_READ("admin:read"),
    /** Making changes through the admin routes. */
    ADMIN_WRITE("admin:write"),
    /** Reading and changing customer accounts and their watcher links, except for lifting the operator's holds. */
    ACCOUNTS_WRITE("accounts:write");

    private final String wireName;

    Scope(String wireName) {
        this.wireName = wireName;
    }

    /** Returns whether a credential with this scope also has the other. */
    boolean includes(Scope other) {
        return this == other || (this == ADMIN_WRITE && other == ACCOUNTS_WRITE);
    }

    /** Returns the name used in tokens, requests and files. */
    @JsonValue
    public String word() {
        return wireName;
    }

    /**
     * Parses scope names.
     *
     * @throws IllegalArgumentException for an unknown name
     */
    public static Set<Scope> parse(Collection<String> names) {
        Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        for (String wireName : names) {
            scopes.add(Arrays.stream(values())
                    .filter(scope -> scope.wireName.equals(wireName))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("Unknown scope; the scopes are "
                            + Arrays.stream(values()).map(Scope::word).collect(Collectors.joining(", ")))));
        }
        return scopes;
    }

    /** Returns the names of the scopes, in declaration order. */
    public static List<String> wireNames(Set<Scope> scopes) {
        return Arrays.stream(values()).filter(scopes::contains).map(Scope::word).toList();
    }
}
