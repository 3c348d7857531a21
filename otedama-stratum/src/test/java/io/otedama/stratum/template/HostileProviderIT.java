package io.otedama.stratum.template;

import static org.awaitility.Awaitility.await;

import io.otedama.chain.SeededRandom;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.TemplateMessages.TransactionDataRequest;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests Template Providers that violate the protocol. */
class HostileProviderIT extends ProviderRig {
    @Test
    @Tag(Tags.SLOW)
    void timesOutWhenProviderSendsNoTransactions() {
        start(plain().withReplyTimeout(Duration.ofMillis(200)));
        await().until(provider::isServing);
        provider.silent = true;
        provider.publish(SampleTemplates.atHeight(100, 1), true);
        awaitError("no transactions of a template within");
        provider.silent = false;
        awaitUpdate(1);
    }

    @Test
    void timesOutWhenProviderIsSilent() {
        provider.close();
        provider = FakeTemplateProvider.mute();
        start(plain().withReplyTimeout(Duration.ofMillis(50)));
        awaitError("timed out waiting for the handshake");
    }

    private void startAgainstMuteServer() {
        provider.close();
        provider = FakeTemplateProvider.mute();
        start(plain());
        await().until(() -> provider.connections() > 0);
    }

    @Test
    void rejectedSetupIsReportedWithErrorCode() {
        startAgainstMuteServer();
        provider.send(new SetupConnectionError(0, "unsupported-protocol"));
        awaitError("rejected SetupConnection: unsupported-protocol");
    }

    @Test
    void unexpectedMessageDuringSetupClosesConnection() {
        startAgainstMuteServer();
        provider.send(new TransactionDataRequest(1));
        awaitError("during the setup");
        await().until(() -> provider.connections() > 1);
        provider.send(new SetupConnectionSuccess(3, 0));
        awaitError("chose version 3");
    }

    @Test
    void truncatedMessageClosesConnection() {
        startServing();
        provider.sendRaw(new byte[] {0, 0, 0x71, 8, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0});
        awaitError("NewTemplate.future_template: expected 1 bytes");
    }

    @Test
    void oversizedMessageClosesConnection() {
        startServing();
        provider.sendRaw(new byte[] {0, 0, 0x74, (byte) 0xff, (byte) 0xff, (byte) 0xff});
        awaitError("claims 16777215 bytes");
    }

    @Test
    void prevHashForUnknownTemplateClosesConnection() {
        startServing();
        provider.announceTip(99, SampleTemplates.atHeight(100, 1));
        awaitError("names template 99, which was not announced");
    }

    @Test
    @Tag(Tags.SLOW)
    void recoversAfterRandomGarbage() {
        long seed = SeededRandom.seedFor(HostileProviderIT.class);
        Random random = new Random(seed);
        start(plain());
        for (int round = 0; round < 20; round++) {
            await().until(provider::isServing);
            byte[] bytes = new byte[200];
            random.nextBytes(bytes);
            bytes[0] = 0;
            bytes[1] = 0;
            bytes[2] = (byte) (0x70 + random.nextInt(7));
            bytes[3] = (byte) 0xc2;
            bytes[4] = 0;
            bytes[5] = 0;
            provider.sendRaw(bytes);
        }
        provider.drop();
        provider.publish(SampleTemplates.atHeight(100, 1), true);
        await("seed " + seed).until(() -> !updates.isEmpty());
    }
}
