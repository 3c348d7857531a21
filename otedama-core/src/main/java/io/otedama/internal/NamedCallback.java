package io.otedama.internal;

import java.lang.reflect.Proxy;

/** A wrapper around an application's callback, which knows the name under which to report that callback. */
public interface NamedCallback {
    /** Must not block. Thread-safe. */
    String callbackName();

    /**
     * Returns the name by which an application's author can find a callback. It never calls the application's {@code
     * toString}, which may hang or contain a password.
     */
    static String nameOf(Object callback) {
        Class<?> type = callback.getClass();
        Object target = Proxy.isProxyClass(type) ? Proxy.getInvocationHandler(callback) : callback;
        if (target instanceof NamedCallback named) {
            return named.callbackName();
        }
        int lambda = type.getName().indexOf("$$Lambda");
        return lambda < 0 ? type.getName() : type.getName().substring(0, lambda) + " (a lambda)";
    }
}
