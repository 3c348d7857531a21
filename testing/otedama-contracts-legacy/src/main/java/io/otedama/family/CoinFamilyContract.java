package io.otedama.family;

/** The former name of {@link io.otedama.contract.CoinFamilyContract}, which new tests should use. */
public abstract class CoinFamilyContract extends io.otedama.contract.CoinFamilyContract {}
