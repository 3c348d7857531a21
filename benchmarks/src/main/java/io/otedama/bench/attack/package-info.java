/**
 * Measures how well a pool serves honest miners during simulated attacks. Loopback only, with limits on all resources.
 *
 * <p>{@code AttackCommand} starts a pool, or uses one that the user already runs, and describes it as a {@code Victim}.
 * For each {@code Attack}, {@code AttackSession} measures the {@code HonestMiners} first alone and then during an
 * {@code AttackRun}. Each result is an {@code AttackRow}, which is written as a table row and as JSON. Every attacking
 * connection has an {@code AttackConnection} (its socket and resource budget) and an {@code Attacker} (what it sends,
 * and when).
 *
 * <p>Honest miners connect from 127.1.n.1. Attackers connect from 127.(64 + number of the attack).n.m, or from a new
 * address for each connection.
 */
@NullMarked
package io.otedama.bench.attack;

import org.jspecify.annotations.NullMarked;
