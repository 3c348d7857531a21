package io.otedama.spi;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A journal record of one version of a customer account. It holds the whole account, and applies to every coin's ledger.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}, without padding. A text is stored as a
 * 2-byte length followed by that many ASCII characters. A list of addresses is a 4-byte count followed, for each, by
 * the address as a text and its part as 4 bytes.
 *
 * <pre>
 * bytes   field
 * 8       version
 * 4       fee in basis points, or -1 for the pool's
 * 4       flags: 1 held, 2 closed, 4 the name is an address, 8 the hold is a sign-up service's (from BOOT format 10)
 * text    name
 * text    schedule
 * text    hash of the watcher secret
 * 4       number of payouts; for each: ticker (text), threshold (8 bytes, or -1 for the pool's), list of addresses
 * 4       number of address changes; for each: ticker (text), end of the delay (8 bytes), list of previous addresses,
 *         1 if it is reversible or else 0 (4 bytes)
 * 4       number of coins whose payout addresses this version changes; for each: ticker (text)
 * </pre>
 */
@Internal
public final class AccountRecord extends RecordView {
    private static final int UNSET = -1;
    private static final int HELD = 1;
    private static final int CLOSED = 2;
    private static final int ADDRESS = 4;
    private static final int SIGN_UP_HOLD = 8;

    public AccountRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static AccountRecord of(RecordView record) {
        return (AccountRecord) new AccountRecord().wrap(record);
    }

    /** Creates a record that changes no payout addresses, in a buffer of its own. */
    public static AccountRecord of(long epochMillis, RegisteredAccount account) {
        return of(epochMillis, account, List.of());
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @param changedPayTo see {@link #changedPayTo()}
     */
    public static AccountRecord of(long epochMillis, RegisteredAccount account, List<String> changedPayTo) {
        RecordBody.Writer out = encode(account).putInt(changedPayTo.size());
        changedPayTo.forEach(out::putText);
        byte[] body = out.toBytes();
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + body.length);
        AccountRecord record = new AccountRecord();
        record.begin(bytes, RecordType.ACCOUNT, bytes.capacity(), epochMillis);
        bytes.put(HEADER_BYTES, body);
        return record;
    }

    /**
     * Returns the tickers of the coins whose payout addresses differ from the previous version's, so that a reader can
     * notify without knowing that version. It is empty for a new account, unless that adopts a name.
     */
    public List<String> changedPayTo() {
        RecordBody.Reader in = new RecordBody.Reader(buffer, offset + HEADER_BYTES);
        var unused = decode(in);
        List<String> tickers = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            tickers.add(in.getText());
        }
        return tickers;
    }

    public RegisteredAccount account() {
        return decode(new RecordBody.Reader(buffer, offset + HEADER_BYTES));
    }

    /** Returns the fields that describe the account, which are also its form in the ledger state. */
    public static byte[] encodeBody(RegisteredAccount account) {
        return encode(account).toBytes();
    }

    private static RecordBody.Writer encode(RegisteredAccount account) {
        Account settings = account.settings();
        RecordBody.Writer out = new RecordBody.Writer()
                .putLong(settings.version())
                .putInt(Objects.requireNonNullElse(settings.feeBasisPoints(), UNSET))
                .putInt((settings.held() ? HELD : 0)
                        | (settings.closed() ? CLOSED : 0)
                        | (account.isAddress() ? ADDRESS : 0)
                        | (account.isSignUpHold() ? SIGN_UP_HOLD : 0))
                .putText(settings.name())
                .putText(settings.schedule().name())
                .putText(account.watcherHash());
        out.putInt(settings.payouts().size());
        new TreeMap<>(settings.payouts()).forEach((ticker, payout) -> {
            out.putText(ticker).putLong(Objects.requireNonNullElse(payout.threshold(), (long) UNSET));
            writeParts(out, payout.payTo());
        });
        out.putInt(account.addressChanges().size());
        new TreeMap<>(account.addressChanges()).forEach((ticker, change) -> {
            out.putText(ticker).putLong(change.effectiveMillis());
            writeParts(out, change.previous());
            out.putInt(change.reversible() ? 1 : 0);
        });
        return out;
    }

    /** Reverses {@link #encodeBody}. */
    public static RegisteredAccount decodeBody(byte[] body) {
        return decode(new RecordBody.Reader(ByteBuffer.wrap(body), 0));
    }

    private static RegisteredAccount decode(RecordBody.Reader in) {
        long version = in.getLong();
        int fee = in.getInt();
        int flags = in.getInt();
        String name = in.getText();
        Schedule schedule = Schedule.valueOf(in.getText());
        String watcherHash = in.getText();
        Map<String, Payout> payouts = new HashMap<>();
        for (int i = in.getInt(); i > 0; i--) {
            String ticker = in.getText();
            long threshold = in.getLong();
            payouts.put(ticker, new Payout(readParts(in), threshold == UNSET ? null : threshold));
        }
        Map<String, AddressChange> changes = new HashMap<>();
        for (int i = in.getInt(); i > 0; i--) {
            String ticker = in.getText();
            long effectiveMillis = in.getLong();
            changes.put(ticker, new AddressChange(readParts(in), effectiveMillis, in.getInt() != 0));
        }
        Account settings = new Account(
                name,
                version,
                fee == UNSET ? null : fee,
                payouts,
                schedule,
                (flags & HELD) != 0,
                (flags & CLOSED) != 0);
        return new RegisteredAccount(
                settings, (flags & ADDRESS) != 0, changes, watcherHash, (flags & SIGN_UP_HOLD) != 0);
    }

    private static void writeParts(RecordBody.Writer out, List<Payout.Part> parts) {
        out.putInt(parts.size());
        parts.forEach(part -> out.putText(part.address()).putInt(part.basisPoints()));
    }

    private static List<Payout.Part> readParts(RecordBody.Reader in) {
        List<Payout.Part> parts = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            parts.add(new Payout.Part(in.getText(), in.getInt()));
        }
        return parts;
    }
}
