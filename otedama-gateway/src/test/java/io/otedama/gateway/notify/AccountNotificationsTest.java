package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.spi.AccountRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountNotificationsTest {
    private static RegisteredAccount paidTo(String address, Map<String, AddressChange> changes) {
        return new RegisteredAccount(Account.named("alice").withPayout("BTC", Payout.to(address)), false, changes, "");
    }

    @ParameterizedTest
    @CsvSource({
        "99,old,payout address change cancelled,Payouts still go to old",
        "99,third,payout address changed,changed to third",
        "100,old,payout address changed,changed to old"
    })
    void onlyAReturnToTheOldAddressWithinTheDelayIsACancellation(
            long millis, String address, String title, String text) {
        RegisteredAccount requested =
                paidTo("new", Map.of("BTC", new AddressChange(Payout.to("old").payTo(), 100)));
        AccountRecord record = AccountRecord.of(
                millis,
                paidTo(address, Map.of()),
                List.of("BTC"),
                new AccountRecord.Origin("", "", "", "", 0, requested));

        Digest message = Digest.of(AccountNotifications.addressChanges(record).get(0));

        assertThat(message.title()).isEqualTo(title);
        assertThat(message.text()).contains(text);
        assertThat(message.kind().wireName()).isEqualTo("address-changed");
    }
}
