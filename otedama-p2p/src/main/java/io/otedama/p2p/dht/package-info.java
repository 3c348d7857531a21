/**
 * Peer discovery: a Kademlia distributed hash table (DHT) that maps a pool's public key to its self-signed address.
 *
 * <pre>
 *   Dht             requests, responses and maintenance
 *     Lookup        one search: asks the nearest, and whom they name, on paths that share no pool
 *     Addresses       the accepted address records; keeps those of peer pools and of the nearest pools
 *       RoutingTable  pools that have responded, twenty for each distance
 *       OwnAddress    where others see this pool, signed
 *   AddressBook     addresses saved for the next start
 * </pre>
 *
 * <p>A pool's ID is the SHA-256 of its key, and distance is the XOR of two IDs. A pool announces itself by looking up
 * its own ID: every request carries its address, and the lookup ends at the pools that others will ask for it. Nothing
 * else is stored.
 */
@NullMarked
package io.otedama.p2p.dht;

import org.jspecify.annotations.NullMarked;
