package io.otedama.activity;

import java.util.stream.Stream;

/**
 * Who made a change.
 *
 * @param id the ID of a key or token; otherwise empty
 * @param name as it was at that time: a key's name, the name of the key that created a token, a command's operating system
 *     user, or the method that called the Java API
 */
public record Actor(Kind kind, String id, String name) {
    /** How a change was requested. */
    public enum Kind {
        KEY,
        TOKEN,
        COMMAND,
        JAVA,
        /** Through an owner's link. The actor's name is the account's. */
        OWNER
    }

    public static Actor owner(String account) {
        return new Actor(Kind.OWNER, "", account);
    }

    public static Actor command(String user) {
        return new Actor(Kind.COMMAND, "", user);
    }

    /** Returns the operating system user of the command that this process runs. */
    public static Actor thisCommand() {
        return command(System.getProperty("user.name", ""));
    }

    /** Returns the application code on this thread's stack. */
    static Actor javaCaller() {
        String method = StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .filter(name ->
                                Stream.of("io.otedama.", "java.", "jdk.").noneMatch(name::startsWith))
                        .findFirst())
                .orElse("");
        return new Actor(Kind.JAVA, "", method);
    }
}
