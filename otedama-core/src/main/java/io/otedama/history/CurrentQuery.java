package io.otedama.history;

import io.otedama.spi.PoolQuery;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Lets a store catch up before each query. It is a proxy, so that no method of {@link PoolQuery} can be left out. */
public final class CurrentQuery implements InvocationHandler {
    private final PoolQuery store;
    private final Runnable catchUp;
    private final Runnable requireOpen;

    private CurrentQuery(PoolQuery store, Runnable catchUp, Runnable requireOpen) {
        this.store = store;
        this.catchUp = catchUp;
        this.requireOpen = requireOpen;
    }

    /** @param requireOpen runs only after a query has failed, because a store in memory outlives its pool */
    public static PoolQuery of(PoolQuery store, Runnable catchUp, Runnable requireOpen) {
        return (PoolQuery) Proxy.newProxyInstance(
                PoolQuery.class.getClassLoader(),
                new Class<?>[] {PoolQuery.class},
                new CurrentQuery(store, catchUp, requireOpen));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() != Object.class) {
            catchUp.run();
        } else if (method.getName().equals("equals")) {
            return hasSameStore(arguments[0]);
        }
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException e) {
            requireOpen.run();
            throw e.getTargetException();
        }
    }

    private boolean hasSameStore(@Nullable Object other) {
        return other instanceof Proxy
                && Proxy.getInvocationHandler(other) instanceof CurrentQuery handler
                && store.equals(handler.store);
    }
}
