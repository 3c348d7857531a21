/**
 * Turns block templates into mining jobs. A {@link io.otedama.job.Job} consists of header fields, a merkle branch, one
 * coinbase per variant and a sink for solutions.
 *
 * <pre>
 * TemplateSource -> TemplateFollower -> JobFactory -> Job -> JobPublisher (journal, JobTable, front ends)
 *                   (job thread)            |
 *                                    CoinbaseBuilder -> one CoinbasePlan per client class
 *                                                         remainder to the pool: JobVariant
 *                                                         remainder to a solo miner: OwnerVariants
 *
 * coinbase script: height | aux | push(boot 8, job 4, extranonce1, extranonce2) | tag
 * </pre>
 */
@NullMarked
package io.otedama.job;

import org.jspecify.annotations.NullMarked;
