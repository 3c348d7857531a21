/**
 * Turns block templates into mining jobs. A {@link io.otedama.job.Job} consists of header fields, a merkle branch, one
 * coinbase per variant and a sink for solutions.
 *
 * <p>On the job thread, {@code TemplateFollower} receives templates from a {@code TemplateSource} and has {@code
 * JobFactory} build a job. {@code JobPublisher} then passes the job to the journal, the {@code JobTable} and the front
 * ends.
 *
 * <p>For each job, {@code CoinbaseBuilder} creates one {@code CoinbasePlan} per client class (coinbase size limit). A
 * plan is completed either as a {@code JobVariant} that pays the remaining reward to the pool, or through {@code
 * OwnerVariants} to pay it to a solo miner. {@code CoinbaseBuilder} documents the layout of the coinbase script.
 */
@NullMarked
package io.otedama.job;

import org.jspecify.annotations.NullMarked;
