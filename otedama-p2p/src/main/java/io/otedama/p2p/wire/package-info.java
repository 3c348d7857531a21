/**
 * The wire format of the federation protocol.
 *
 * <p>Each message starts with its type number and name. Each field is followed by its size in bytes.
 *
 * <pre>
 *   frame = length 4 (of what follows) | type 1 | body        integers big-endian, hashes in internal order
 *
 *    0 Hello               version 2 | genesis 32 | nonce 8 | federation text | software text
 *    1 Tip                 height 4 | hash 32
 *    2 CompactBlock        height 4 | header 80 | witness 1 | coinbase bytes | short ids bytes, 6 each
 *                          | mweb bytes, may be empty | the AuxPoW, for a merge-mined block
 *    3 AskForTransactions  block 32 | indexes, 4 each
 *    4 Transactions        block 32 | for each: txid 32, bytes
 *    5 AskForBlock         hash 32
 *    6 WholeBlock          hash 32 | the block, omitted if the sender does not have it
 *    7 Verdict             block 32 | outcome 1, 0 to 3 as in SubmitResult | reason text
 *    8 Ping, 9 Pong        id 8
 *   10 Remark              text
 *   16 Find                id 8 | target 32 | the sender's SignedRecord, omitted if it accepts no connections
 *   17 Found               id 8 | the requester's observed address text | count 1 | a SignedRecord each
 *   18 Visit               version 2 | genesis 32 | federation text
 *   32 GossipRecord        a SignedRecord
 *   33 Have, 34 Want       content hashes, 32 each
 *   35 TipProof            height 4 | headers, 80 each, ending with the tip's
 *   48 AskForHeaders       block hash 32
 *   49 Headers             that hash 32 | headers from that block back, 80 each; none if the sender declines
 *   64 Packed              type 1 | uncompressed size 4 | the body of that type, compressed with zlib (RFC 1950)
 *   65 Merged              id of a merge-mined chain 32 | type 1 | the body of that type, about that chain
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
