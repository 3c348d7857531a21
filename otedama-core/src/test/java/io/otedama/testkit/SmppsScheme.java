package io.otedama.testkit;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.ReserveAccount;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * SMPPS (shared maximum pay per share): a share earns its PPS price, but the pool pays only what its reserve holds, in
 * proportion to its debts. The parameter {@code price} is the part of the subsidy that shares earn. It stands for a third
 * party's plug-in, so it may use only the API of release ff3b92f57.
 */
public final class SmppsScheme implements PayoutScheme {
    private final BiFunction<SchemeContext, Integer, PayoutBook> books;

    public SmppsScheme() {
        this(Book::new);
    }

    /** Creates a variant, whose books are opened with the context and the price. */
    public SmppsScheme(BiFunction<SchemeContext, Integer, PayoutBook> books) {
        this.books = books;
    }

    @Override
    public String name() {
        return "smpps";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        int price = parameters.basisPoints("price", PayoutTerms.ALL_BASIS_POINTS, PayoutTerms.ALL_BASIS_POINTS);
        parameters.finish();
        return books.apply(context, price);
    }

    public static class Book implements PayoutBook {
        protected final Map<Integer, Long> debts = new TreeMap<>();
        protected final PerShareBook prices;
        protected final ReserveAccount onCredit = new ReserveAccount() {
            @Override
            public long balance() {
                return 0;
            }

            @Override
            public void credit(int account, long amount) {
                debts.merge(account, amount, Math::addExact);
            }
        };

        public Book(SchemeContext context, int price) {
            prices = PerShareBook.bySubsidy(context, 0, subsidy -> PayoutTerms.part(subsidy, price));
        }

        @Override
        public void onShare(CreditedShare share) {
            prices.onShare(share);
        }

        @Override
        public void onTerms(JobTerms terms, ReserveAccount reserve) {
            prices.onTerms(terms, onCredit);
            pay(reserve);
        }

        @Override
        public void end(ReserveAccount reserve) {
            prices.end(onCredit);
            pay(reserve);
        }

        protected void pay(ReserveAccount reserve) {
            long total = debts.values().stream().reduce(0L, Math::addExact);
            BigInteger funds = BigInteger.valueOf(Math.max(0, Math.min(total, reserve.balance())));
            debts.replaceAll((account, debt) -> {
                long part = funds.multiply(BigInteger.valueOf(debt))
                        .divide(BigInteger.valueOf(total))
                        .longValueExact();
                if (part > 0) {
                    reserve.credit(account, part);
                }
                return debt - part;
            });
            debts.values().removeIf(debt -> debt == 0);
        }

        @Override
        public boolean bearsRisk() {
            return true;
        }

        @Override
        public BlockWeights weigh(int finder) {
            return BlockWeights.reserve();
        }

        @Override
        public void write(StateWriter out) {
            prices.write(out);
            out.putAll(debts, (account, debt) -> out.putInt(account).putLong(debt));
        }

        @Override
        public void read(StateReader in) {
            prices.read(in);
            debts.putAll(in.getMap(in::getInt, in::getLong));
        }
    }
}
