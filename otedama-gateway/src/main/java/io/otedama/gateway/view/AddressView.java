package io.otedama.gateway.view;

import io.otedama.chain.Network;
import io.otedama.security.AddressAuthenticator;
import io.otedama.spi.Admission;
import org.jspecify.annotations.Nullable;

/**
 * What a login makes of a user name; one of the two is null. It tells nothing of who mines here.
 *
 * @param account that its work is credited to
 * @param problem why it is refused
 */
public record AddressView(
        @Nullable String account, @Nullable String problem) {
    /**
     * @param chain of whose addresses accounts are; null where they may have any name
     */
    static AddressView of(String typed, @Nullable Network chain) {
        if (chain == null) {
            return new AddressView(typed.strip(), null);
        }
        Admission login = new AddressAuthenticator(chain).admit(typed, "");
        return login instanceof Admission.Admitted admitted
                ? new AddressView(admitted.owner().account(), null)
                : new AddressView(null, ((Admission.Refused) login).reason());
    }
}
