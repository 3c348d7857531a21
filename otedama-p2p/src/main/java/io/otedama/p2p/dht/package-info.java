/**
 * Where is this key now? A distributed hash table after Kademlia, of nothing but the pools' own signed addresses.
 *
 * <pre>
 *   Dht             questions and answers, upkeep
 *     Lookup        one search: asks the nearest, and whom they name, on paths that share no pool
 *     Addresses       what it believes and tells; keeps those of members and of the nearest pools
 *       RoutingTable  pools that have answered, twenty for each distance
 *       OwnAddress    where others see this pool, signed
 *   AddressBook     what a restart begins with
 * </pre>
 *
 * A pool's place is the SHA-256 of its key, and nearness is the XOR of two places. To look for its own place is how a pool makes itself
 * known: each question carries its address, and those that it ends at are those that others will ask. Nothing else is stored.
 */
@NullMarked
package io.otedama.p2p.dht;

import org.jspecify.annotations.NullMarked;
