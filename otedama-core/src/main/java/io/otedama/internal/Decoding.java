package io.otedama.internal;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A decoded value, or the reason why there is none. It takes the place of an exception where a client can send many invalid
 * texts, and works out the reason only on request. Immutable.
 */
public final class Decoding<T> {
    private final @Nullable T value;
    private final Supplier<String> fault;

    private Decoding(@Nullable T value, Supplier<String> fault) {
        this.value = value;
        this.fault = fault;
    }

    public static <T> Decoding<T> of(T value) {
        return new Decoding<>(value, () -> "");
    }

    public static <T> Decoding<T> failed(String fault) {
        return failed(() -> fault);
    }

    public static <T> Decoding<T> failed(Supplier<String> fault) {
        return new Decoding<>(null, fault);
    }

    public Optional<T> value() {
        return Optional.ofNullable(value);
    }

    /** Returns the reason for the failure, or an empty string. */
    public String fault() {
        return fault.get();
    }

    /** Decodes the value further, or passes the failure on. */
    public <R> Decoding<R> then(Function<T, Decoding<R>> next) {
        return value == null ? failed(fault) : next.apply(value);
    }

    /** Rewords the reason for a failure. */
    public Decoding<T> mapFault(UnaryOperator<String> rewording) {
        return value == null ? failed(() -> rewording.apply(fault())) : this;
    }

    /**
     * Returns the value.
     *
     * @throws IllegalArgumentException with the reason, if there is none
     */
    public T orElseThrow() {
        if (value == null) {
            throw new IllegalArgumentException(fault());
        }
        return value;
    }
}
