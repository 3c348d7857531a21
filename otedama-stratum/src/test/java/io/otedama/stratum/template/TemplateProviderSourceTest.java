package io.otedama.stratum.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.contract.TemplateSourceContract;
import io.otedama.spi.CoinNode;
import io.otedama.spi.TemplateSource;
import io.otedama.testkit.FakeNode;
import org.junit.jupiter.api.Test;

class TemplateProviderSourceTest extends TemplateSourceContract {
    @Override
    protected Fixture open() {
        FakeNode inner = new FakeNode(FakeNode.EASY_BITS);
        inner.noInitialTemplate = true;
        FakeTemplateProvider provider = FakeTemplateProvider.plain();
        TemplateProviderNode node =
                new TemplateProviderNode(inner, TemplateProviderConfig.plain("127.0.0.1", provider.port()));
        return new Fixture() {
            private BlockTemplate work = SampleTemplates.atHeight(100, 1);

            @Override
            public TemplateSource source() {
                return node.templates();
            }

            @Override
            public void start() {
                provider.publish(work, true);
                node.start();
            }

            @Override
            public Hash256 tip() {
                return work.previousBlock();
            }

            @Override
            public void newTip() {
                work = SampleTemplates.atHeight(work.height() + 1, 1);
                provider.publish(work, true);
            }

            @Override
            public void close() {
                node.close();
                provider.close();
            }
        };
    }

    /** An inherited default would hide what the wrapped node reports, such as that it is syncing. */
    @Test
    void overridesEveryMethodOfTheWrappedNode() {
        assertThat(TemplateProviderNode.class.getMethods())
                .noneMatch(method -> method.getDeclaringClass() == CoinNode.class);
    }
}
