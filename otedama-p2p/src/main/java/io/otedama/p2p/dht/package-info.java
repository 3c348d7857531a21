/**
 * Peer discovery: a Kademlia distributed hash table (DHT) that maps a pool's public key to its self-signed address.
 *
 * <p>{@code Dht} handles requests, responses and maintenance. A {@code Lookup} is one search: it queries the closest
 * known pools and then the pools that they return, along paths that have no pool in common. {@code Addresses} holds
 * the accepted address records of peer pools and of the closest pools. {@code RoutingTable} holds up to twenty
 * responsive pools for each distance. {@code OwnAddress} signs the address at which other pools see this one, and
 * {@code AddressBook} saves addresses for the next start.
 *
 * <p>A pool's ID is the SHA-256 of its key, and distance is the XOR of two IDs. A pool announces itself by looking up
 * its own ID: every request carries its address, and the lookup ends at the pools that others will ask for it. Nothing
 * else is stored.
 */
@NullMarked
package io.otedama.p2p.dht;

import org.jspecify.annotations.NullMarked;
