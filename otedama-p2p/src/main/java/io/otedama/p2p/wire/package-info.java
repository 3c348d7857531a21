/**
 * The wire format of the federation protocol.
 *
 * <p>Each message starts with its type number and name. Each field is followed by its size in bytes.
 *
 * <pre>
 *   frame = length 4 (of what follows) | type 1 | body        integers big-endian, hashes in internal order
 *
 *   0 Hello          version 2 | genesis 32 | nonce 8 | federation text | software text
 *   1 Tip            height 4 | hash 32
 *   2 CompactBlock   height 4 | header 80 | witness 1 | coinbase bytes | short ids bytes, 6 each | mweb bytes, empty
 * without
 *                    | the AuxPoW, where another chain's header solves the block
 *   3 AskForTransactions   block 32 | places, 4 each
 *   4 Transactions   block 32 | for each: txid 32, bytes
 *   5 AskForBlock    hash 32
 *   6 WholeBlock     hash 32 | the block, nothing when the sender has none
 *   7 Verdict        block 32 | outcome 1, 0 to 3 as in SubmitResult | reason text
 *   8 Ping, 9 Pong   id 8
 *   10 Remark        text
 *
 *   16 Find          id 8 | target 32 | SignedRecord of the sender, nothing when it cannot be dialled
 *   17 Found         id 8 | address of the asker text | count 1 | a SignedRecord each
 *   18 Visit         version 2 | genesis 32 | federation text
 *
 *   32 GossipRecord          a SignedRecord
 *   33 Have, 34 Want the hash of each content, 32 each
 *   35 TipProof      height 4 | headers, 80 each, the tip's last
 *
 *   48 AskForHeaders a block's hash 32
 *   49 Headers       that hash 32 | headers from that block back, 80 each, nothing when the sender gives none now
 *
 *   64 Packed        type 1 | size 4 | the body of a message of that type, size bytes when unpacked, as zlib (RFC 1950) packs it
 *   65 Merged        a chain's id 32 | type 1 | the body of a message of that type, about that chain, which is merge-mined
 *
 *   text = length 1 | UTF-8          bytes = length 4 | bytes
 * </pre>
 *
 * <p>Unknown types are skipped. Every length is checked before memory is allocated for it.
 *
 * <p>A peer whose Hello has version 2 or later reads Packed messages, of types 3, 6 and 65 only, that expand to at most
 * eight times their size. From version 3 it accepts a Remark at any time and Merged messages, and uses the same Hello
 * nonce on all its links.
 */
@NullMarked
package io.otedama.p2p.wire;

import org.jspecify.annotations.NullMarked;
