package io.otedama.signer;

import io.otedama.chain.Network;
import io.otedama.signer.policy.Amounts;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The state of a signer, as of the last block or signing request that it has seen. Amounts are in base units.
 *
 * @param exposure the part of the budget that open signatures need
 * @param allowances by address, including what open signatures pay
 * @param maturing the total of the divisions that do not count yet
 * @param orphans the number of divided rewards that have left the chain, and are not in that total
 * @param undivided the final rewards that the pool has not divided, by id
 * @param excess what open signatures pay each address beyond its allowance
 */
public record SignerStatus(
        String changeAddress,
        long budget,
        long exposure,
        Map<String, Long> allowances,
        long maturing,
        int orphans,
        Map<String, Long> undivided,
        List<TxOutPoint> openAnchors,
        Map<String, Long> excess) {
    static SignerStatus of(SignerPolicy policy, Network network) {
        return new SignerStatus(
                policy.origin().changeAddress(),
                policy.budget(),
                policy.exposure(),
                PolicyKeys.byAddress(policy.allowances(), network),
                policy.maturing().stream()
                        .map(division -> Amounts.total(division.amounts()))
                        .reduce(0L, Amounts::addCapped),
                policy.orphans().size(),
                policy.undivided(List.of()).stream().collect(Collectors.toMap(Reward::id, Reward::amount)),
                policy.openAnchors().stream().map(PolicyKeys::outPoint).toList(),
                PolicyKeys.byAddress(policy.excess(), network));
    }
}
