package io.otedama.accounting;

import io.otedama.chain.Amount;
import io.otedama.chain.Work;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.ReserveAccount;
import io.otedama.spi.ConfigRecord.Handover;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a plug-in's state passes to new payout settings, by trying each way on copies of its book. No one way suits
 * every book: some reprice work that they have paid for unless {@code end} is called first, some would credit it twice after
 * that call, and some save their fee with their state. The decision is journaled, so a replay never repeats it.
 */
final class HandoverTrial {
    /** The base units by which carried fractions can change what an account is credited. */
    private static final long ROUNDING = 2;

    private final ActiveSchemes schemes;
    private final AccountTable accounts;
    private final SchemeInstance scheme;
    private final JobTerms job;
    private final long nextSequence;
    private final byte[] state;

    /** What an ample reserve would pay each account; null if the book has no such amounts, as when it shares any surplus. */
    private final @Nullable Map<Integer, Long> debts;

    HandoverTrial(
            ActiveSchemes schemes, AccountTable accounts, SchemeInstance scheme, JobTerms job, long nextSequence) {
        this.schemes = schemes;
        this.accounts = accounts;
        this.scheme = scheme;
        this.job = job;
        this.nextSequence = nextSequence;
        this.state = ActiveSchemes.state(scheme.book());
        Optional<Map<Integer, Long>> paid = onCopy(scheme.terms(), state, Amount.MAX_UNITS, Copy::payAll);
        this.debts = paid.equals(onCopy(scheme.terms(), state, Amount.MAX_UNITS / 2, Copy::payAll))
                ? paid.orElse(null)
                : null;
    }

    /** Returns the known debts, by account name. */
    Map<String, Long> debts() {
        return named(debts == null ? Map.of() : debts);
    }

    /** Returns the known debts that the book would leave unpaid if it ended now, by account name. */
    Map<String, Long> lostAtEnd() {
        return debts == null ? Map.of() : named(minus(debts, creditedAtEnd()));
    }

    /** Returns the known debts that the book would not credit at the next tip, by account name. */
    Map<String, Long> unfunded() {
        return debts == null
                ? Map.of()
                : named(minus(
                        debts,
                        onCopy(scheme.terms(), state, schemes.balance(), Copy::pay)
                                .orElse(Map.of())));
    }

    /** Forecasts a change at which the standard rules would drop the book. */
    ChangeForecast forecast(PayoutTerms next) {
        if (isEmpty()) {
            return ChangeForecast.of(UnpaidWork.NONE);
        }
        ChangeForecast ended = new ChangeForecast(UnpaidWork.UNKNOWN, Handover.STANDARD, lostAtEnd());
        boolean mayOwe = scheme.book().bearsRisk() || !debts().isEmpty() || weighsMiners();
        if (!next.scheme().equals(scheme.terms().scheme()) || !mayOwe) {
            return ended;
        }
        Optional<Map<Integer, Long>> due = debts == null ? Optional.empty() : claims(scheme.terms(), state);
        boolean endsExactly = due.filter(
                        claims -> named(minus(claims, creditedAtEnd())).isEmpty())
                .isPresent();
        return Stream.of(Handover.CONTINUE, Handover.END_AND_CONTINUE)
                .flatMap(handover -> carried(handover, next, due).stream())
                .filter(carried -> carried.losses().isEmpty() || !endsExactly)
                .min(Comparator.comparingLong(HandoverTrial::error).thenComparing(ChangeForecast::handover))
                .orElse(ended);
    }

    private static long error(ChangeForecast forecast) {
        return forecast.losses().values().stream().mapToLong(Math::abs).sum();
    }

    /** Returns the outcome of a handover; empty if the new book cannot work with the state. */
    private Optional<ChangeForecast> carried(Handover handover, PayoutTerms next, Optional<Map<Integer, Long>> due) {
        return onCopy(scheme.terms(), state, schemes.balance(), old -> {
                    ActiveSchemes.settle(old.book, handover, job, old.reserve);
                    return new Settled(ActiveSchemes.state(old.book), old.credited);
                })
                .filter(settled -> onCopy(next, settled.state, schemes.balance(), Copy::weighsMiners)
                        .isPresent())
                .flatMap(settled -> due.isEmpty()
                        ? Optional.of(Map.<Integer, Long>of())
                        : claims(next, settled.state).map(kept -> minus(minus(due.get(), settled.credited), kept)))
                .map(losses -> new ChangeForecast(UnpaidWork.GOES_ON, handover, named(losses)));
    }

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Settled(byte[] state, Map<Integer, Long> credited) {}

    /**
     * Returns what a state is worth to each account: how much more than from an empty book it receives once it has mined
     * on. The further work reveals a state that makes later shares earn too much or too little.
     */
    private Optional<Map<Integer, Long>> claims(PayoutTerms terms, byte[] saved) {
        return onCopy(terms, saved, Amount.MAX_UNITS, Copy::mineAndPayAll)
                .flatMap(paid -> onCopy(terms, null, Amount.MAX_UNITS, Copy::mineAndPayAll)
                        .map(without -> minus(paid, without)));
    }

    private Map<Integer, Long> creditedAtEnd() {
        return onCopy(scheme.terms(), state, schemes.balance(), Copy::end).orElse(Map.of());
    }

    private boolean weighsMiners() {
        return onCopy(scheme.terms(), state, schemes.balance(), Copy::weighsMiners)
                .orElse(false);
    }

    /** Returns whether the book holds no more than one that has never seen a share. */
    private boolean isEmpty() {
        return onCopy(scheme.terms(), null, schemes.balance(), empty -> {
                    empty.book.onTerms(job, empty.reserve);
                    return Arrays.equals(ActiveSchemes.state(empty.book), state);
                })
                .orElse(false);
    }

    /**
     * Applies a step to a new book.
     *
     * @param saved the state to restore into it, or null for none
     * @return empty if the plug-in throws, which is how it rejects a state
     */
    private <T> Optional<T> onCopy(PayoutTerms terms, byte @Nullable [] saved, long balance, Function<Copy, T> step) {
        SchemeInstance opened = schemes.newInstance(terms);
        try {
            if (saved != null) {
                StateReader in = new StateReader(saved);
                opened.book().read(in);
                in.end();
            }
            return Optional.of(step.apply(new Copy(opened, balance)));
        } catch (RuntimeException e) {
            return Optional.empty();
        } finally {
            opened.close();
        }
    }

    private static Map<Integer, Long> minus(Map<Integer, Long> amounts, Map<Integer, Long> subtracted) {
        Map<Integer, Long> difference = new TreeMap<>(amounts);
        subtracted.forEach((account, amount) -> difference.merge(account, -amount, Math::addExact));
        return difference;
    }

    private Map<String, Long> named(Map<Integer, Long> amounts) {
        Map<String, Long> named = new TreeMap<>();
        amounts.forEach((account, amount) -> named.put(accounts.name(account), amount));
        named.values().removeIf(amount -> Math.abs(amount) <= ROUNDING);
        return named;
    }

    /** A book whose reserve is not the ledger's. */
    private final class Copy implements ReserveAccount {
        private final PayoutBook book;
        private final ReserveAccount reserve;
        private final Map<Integer, Long> credited = new TreeMap<>();
        private long balance;

        Copy(SchemeInstance opened, long balance) {
            this.book = opened.book();
            this.balance = balance;
            this.reserve = schemes.withOwnFees(this, opened);
        }

        Map<Integer, Long> end() {
            book.end(reserve);
            return credited;
        }

        Map<Integer, Long> pay() {
            book.onTerms(job, reserve);
            return credited;
        }

        Map<Integer, Long> payAll() {
            pay();
            return end();
        }

        Map<Integer, Long> mineAndPayAll() {
            book.onTerms(job, reserve);
            Work work = job.networkWork();
            CreditedShare share = new CreditedShare();
            IntStream.range(0, accounts.size())
                    .filter(accounts::isMiner)
                    .forEach(account -> book.onShare(share.set(
                            nextSequence + account, account, work.hi(), work.lo(), job.bits(), job.subsidy())));
            return payAll();
        }

        boolean weighsMiners() {
            book.onTerms(job, reserve);
            return book.weigh(AccountTable.POOL).byAccount().keySet().stream().anyMatch(accounts::isMiner);
        }

        @Override
        public long balance() {
            return balance;
        }

        @Override
        public void credit(int account, long amount) {
            credited.merge(account, amount, Math::addExact);
            balance = Math.subtractExact(balance, amount);
        }
    }
}
