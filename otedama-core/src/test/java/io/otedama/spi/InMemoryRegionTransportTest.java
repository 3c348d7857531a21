package io.otedama.spi;

class InMemoryRegionTransportTest extends RegionTransportContract {
    @Override
    protected RegionTransport newTransport() {
        return new InMemoryRegionTransport();
    }
}
