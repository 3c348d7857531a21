package io.otedama.spi;

/** The former name of {@link io.otedama.contract.ShareJournalContract}, which new tests should use. */
public abstract class ShareJournalContract extends io.otedama.contract.ShareJournalContract {}
