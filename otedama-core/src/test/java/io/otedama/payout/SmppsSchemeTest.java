package io.otedama.payout;

import io.otedama.contract.PayoutSchemeContract;
import io.otedama.testkit.SmppsScheme;

class SmppsSchemeTest extends PayoutSchemeContract {
    @Override
    protected PayoutScheme scheme() {
        return new SmppsScheme();
    }

    @Override
    protected boolean isPlugIn() {
        return false;
    }

    @Override
    protected boolean creditsExpectedValueAtOnce() {
        return false;
    }
}
