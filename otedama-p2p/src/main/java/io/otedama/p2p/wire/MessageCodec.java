package io.otedama.p2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.p2p.wire.GossipMessage.GossipRecord;
import io.otedama.p2p.wire.GossipMessage.Have;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.GossipMessage.Want;
import io.otedama.p2p.wire.HeaderMessage.AskForHeaders;
import io.otedama.p2p.wire.HeaderMessage.Headers;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.p2p.wire.LinkMessage.Pong;
import io.otedama.p2p.wire.LinkMessage.Remark;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.p2p.wire.LinkMessage.Verdict;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.p2p.wire.LookupMessage.Visit;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes messages as the package documentation describes. The transport adds the length prefix. */
public final class MessageCodec {
    /**
     * The maximum frame size, excluding the length prefix. It is twice the size of a full block with its extension
     * block.
     */
    public static final int MAX_FRAME_BYTES = 8 * 1024 * 1024;

    /** The maximum size of a coinbase, which is only a small part of a block. */
    static final int MAX_COINBASE_BYTES = 100_000;

    /** The maximum number of transactions that can be requested individually. */
    public static final int MAX_TRANSACTIONS = 65_536;

    /** The maximum length of a text field. Longer texts are truncated. */
    public static final int MAX_TEXT_BYTES = 255;

    static final int ASK_FOR_TRANSACTIONS = 3;
    static final int WHOLE_BLOCK = 6;
    static final int MERGED = 65;
    private static final int REMARK = 10;
    private static final int FIND = 16;
    private static final int FOUND = 17;
    private static final int VISIT = 18;
    private static final int GOSSIP_RECORD = 32;
    private static final int HAVE = 33;
    private static final int WANT = 34;
    private static final int TIP_PROOF = 35;
    private static final int ASK_FOR_HEADERS = 48;
    private static final int HEADERS = 49;

    /** The outcomes, indexed by their wire code in a verdict. */
    private static final List<Outcome> OUTCOMES =
            List.of(Outcome.ACCEPTED, Outcome.DUPLICATE, Outcome.INCONCLUSIVE, Outcome.REJECTED);

    private MessageCodec() {}

    /** Writes a message's type and body. */
    public static void write(LinkMessage message, ByteBuf out) {
        if (message instanceof Hello m) {
            out.writeByte(0).writeShort(m.version());
            write(m.genesis(), out);
            out.writeLong(m.nonce());
            write(m.federation(), out);
            write(m.software(), out);
        } else if (message instanceof Tip m) {
            out.writeByte(1).writeInt(m.height());
            write(m.hash(), out);
        } else if (message instanceof Verdict m) {
            write(m.block(), out.writeByte(7));
            out.writeByte(OUTCOMES.indexOf(m.result().outcome()));
            write(m.result().reason(), out);
        } else if (message instanceof Ping m) {
            out.writeByte(8).writeLong(m.id());
        } else if (message instanceof Pong m) {
            out.writeByte(9).writeLong(m.id());
        } else if (message instanceof Remark m) {
            write(m.text(), out.writeByte(REMARK));
        } else if (message instanceof LookupMessage m) {
            write(m, out);
        } else if (message instanceof GossipMessage m) {
            write(m, out);
        } else if (message instanceof Packed m) {
            m.write(out);
        } else if (message instanceof Merged m) {
            write(m.chain(), out.writeByte(MERGED));
            write(m.message(), out);
        } else {
            writeBlock(message, out);
        }
    }

    private static void write(LookupMessage message, ByteBuf out) {
        if (message instanceof Find m) {
            out.writeByte(FIND).writeLong(m.id()).writeBytes(m.target().toBytes());
            if (m.senderRecord() != null) {
                out.writeBytes(m.senderRecord().toBytes());
            }
        } else if (message instanceof Found m) {
            out.writeByte(FOUND).writeLong(m.id());
            write(m.observedHost(), out);
            out.writeByte(m.records().size());
            m.records().forEach(record -> out.writeBytes(record.toBytes()));
        } else if (message instanceof Visit m) {
            out.writeByte(VISIT).writeShort(m.version()).writeBytes(m.genesis().toBytes());
            write(m.federation(), out);
        }
    }

    private static void write(GossipMessage message, ByteBuf out) {
        if (message instanceof GossipRecord m) {
            out.writeByte(GOSSIP_RECORD).writeBytes(m.record().toBytes());
        } else if (message instanceof Have m) {
            write(m.ids(), out.writeByte(HAVE));
        } else if (message instanceof Want m) {
            write(m.ids(), out.writeByte(WANT));
        } else if (message instanceof TipProof m) {
            out.writeByte(TIP_PROOF).writeInt(m.height()).writeBytes(m.headers());
        }
    }

    private static void write(List<Hash256> ids, ByteBuf out) {
        ids.forEach(id -> out.writeBytes(id.toBytes()));
    }

    private static void writeBlock(LinkMessage message, ByteBuf out) {
        if (message instanceof CompactBlock m) {
            out.writeByte(2)
                    .writeInt(m.height())
                    .writeBytes(m.header(), 0, BlockHeader.BYTES)
                    .writeBoolean(m.witness());
            write(m.coinbase(), out);
            write(m.shortIds(), out);
            write(m.mweb(), out);
            out.writeBytes(m.header(), BlockHeader.BYTES, m.header().length - BlockHeader.BYTES);
        } else if (message instanceof AskForTransactions m) {
            write(m.block(), out.writeByte(ASK_FOR_TRANSACTIONS));
            for (int index : m.indexes()) {
                out.writeInt(index);
            }
        } else if (message instanceof Transactions m) {
            write(m.block(), out.writeByte(4));
            for (Transactions.Raw transaction : m.transactions()) {
                write(transaction.txid(), out);
                write(transaction.data(), out);
            }
        } else if (message instanceof AskForBlock m) {
            write(m.hash(), out.writeByte(5));
        } else if (message instanceof WholeBlock m) {
            write(m.hash(), out.writeByte(WHOLE_BLOCK));
            out.writeBytes(m.rawBlock());
        } else if (message instanceof AskForHeaders m) {
            write(m.last(), out.writeByte(ASK_FOR_HEADERS));
        } else if (message instanceof Headers m) {
            write(m.last(), out.writeByte(HEADERS));
            out.writeBytes(m.headers());
        }
    }

    private static void write(Hash256 hash, ByteBuf out) {
        out.writeBytes(hash.toBytes());
    }

    private static void write(byte[] bytes, ByteBuf out) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    static void write(String text, ByteBuf out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_TEXT_BYTES);
        out.writeByte(length).writeBytes(bytes, 0, length);
    }

    /**
     * Decodes one frame, without its length prefix.
     *
     * @return the message, or null if its type is unknown
     * @throws CorruptedFrameException if the body is malformed for its type
     */
    public static @Nullable LinkMessage read(ByteBuf in) {
        try {
            return readMessage(in);
        } catch (IndexOutOfBoundsException e) {
            throw new CorruptedFrameException("a message is truncated", e);
        }
    }

    private static @Nullable LinkMessage readMessage(ByteBuf in) {
        int type = in.readUnsignedByte();
        return switch (type) {
            case 0 -> new Hello(in.readUnsignedShort(), readHash(in), in.readLong(), readText(in), readText(in));
            case 1 -> new Tip(in.readInt(), readHash(in));
            case 2 -> readCompactBlock(in);
            case ASK_FOR_TRANSACTIONS -> new AskForTransactions(readHash(in), readIndexes(in));
            case 4 -> new Transactions(readHash(in), readTransactions(in));
            case 5 -> new AskForBlock(readHash(in));
            case WHOLE_BLOCK -> new WholeBlock(readHash(in), readExactly(in, in.readableBytes()));
            case 7 -> new Verdict(readHash(in), new SubmitResult(readOutcome(in), readText(in)));
            case 8 -> new Ping(in.readLong());
            case 9 -> new Pong(in.readLong());
            case REMARK -> new Remark(readText(in));
            case MERGED -> readMerged(in);
            case FIND -> new Find(in.readLong(), readHash(in), in.isReadable() ? SignedRecord.read(in) : null);
            case FOUND -> new Found(in.readLong(), readText(in), readRecords(in));
            case VISIT -> new Visit(in.readUnsignedShort(), readHash(in), readText(in));
            case GOSSIP_RECORD -> new GossipRecord(SignedRecord.read(in));
            case HAVE -> new Have(readIds(in));
            case WANT -> new Want(readIds(in));
            case TIP_PROOF -> new TipProof(in.readInt(), readItems(in, BlockHeader.BYTES, GossipMessage.MAX_HEADERS));
            case ASK_FOR_HEADERS -> new AskForHeaders(readHash(in));
            case HEADERS -> new Headers(readHash(in), readItems(in, BlockHeader.BYTES, HeaderMessage.MAX_HEADERS));
            default -> null;
        };
    }

    private static @Nullable LinkMessage readMerged(ByteBuf in) {
        Hash256 chain = readHash(in);
        boolean nested = in.getUnsignedByte(in.readerIndex()) == MERGED;
        LinkMessage message = nested ? null : readMessage(in);
        return message == null ? null : new Merged(chain, message);
    }

    private static CompactBlock readCompactBlock(ByteBuf in) {
        int height = in.readInt();
        byte[] header = readExactly(in, BlockHeader.BYTES);
        boolean witness = in.readBoolean();
        byte[] coinbase = readByteArray(in, MAX_COINBASE_BYTES);
        byte[] shortIds = readByteArray(in, MAX_FRAME_BYTES);
        byte[] mweb = readByteArray(in, MAX_FRAME_BYTES);
        if (shortIds.length % ShortIds.BYTES != 0) {
            throw new CorruptedFrameException("a compact block has short ids of " + shortIds.length
                    + " bytes in total, which is not a whole number of ids");
        }
        byte[] proof = readExactly(in, in.readableBytes());
        return new CompactBlock(height, ByteArrays.concat(header, proof), witness, coinbase, shortIds, mweb);
    }

    private static List<SignedRecord> readRecords(ByteBuf in) {
        int count = in.readUnsignedByte();
        if (count > LookupMessage.MAX_RECORDS) {
            throw new CorruptedFrameException("a DHT response is too long: " + count + " records exceed the limit of "
                    + LookupMessage.MAX_RECORDS);
        }
        List<SignedRecord> records = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            records.add(SignedRecord.read(in));
        }
        return records;
    }

    private static List<Hash256> readIds(ByteBuf in) {
        byte[] items = readItems(in, Hash256.BYTES, GossipMessage.MAX_IDS);
        List<Hash256> ids = new ArrayList<>(items.length / Hash256.BYTES);
        for (int offset = 0; offset < items.length; offset += Hash256.BYTES) {
            ids.add(Hash256.ofInternal(items, offset));
        }
        return ids;
    }

    /** Reads the rest of the frame as a list of fixed-size items. */
    private static byte[] readItems(ByteBuf in, int size, int max) {
        int length = in.readableBytes();
        if (length % size != 0 || length / size > max) {
            throw new CorruptedFrameException("a list in a peer message has an invalid length: " + length
                    + " bytes do not fit the limit of " + max + " items of " + size + " bytes");
        }
        return readExactly(in, length);
    }

    private static int[] readIndexes(ByteBuf in) {
        byte[] items = readItems(in, Integer.BYTES, MAX_TRANSACTIONS);
        int[] indexes = new int[items.length / Integer.BYTES];
        ByteBuffer.wrap(items).asIntBuffer().get(indexes);
        return indexes;
    }

    private static List<Transactions.Raw> readTransactions(ByteBuf in) {
        List<Transactions.Raw> transactions = new ArrayList<>();
        while (in.isReadable()) {
            if (transactions.size() == MAX_TRANSACTIONS) {
                throw new CorruptedFrameException(
                        "a peer message contains more than " + MAX_TRANSACTIONS + " transactions");
            }
            transactions.add(new Transactions.Raw(readHash(in), readByteArray(in, MAX_FRAME_BYTES)));
        }
        return transactions;
    }

    private static Outcome readOutcome(ByteBuf in) {
        int number = in.readUnsignedByte();
        return number < OUTCOMES.size() ? OUTCOMES.get(number) : Outcome.INCONCLUSIVE;
    }

    static Hash256 readHash(ByteBuf in) {
        return Hash256.ofInternal(readExactly(in, Hash256.BYTES));
    }

    static String readText(ByteBuf in) {
        return new String(readExactly(in, in.readUnsignedByte()), StandardCharsets.UTF_8);
    }

    private static byte[] readByteArray(ByteBuf in, int max) {
        int length = in.readInt();
        if (length < 0 || length > max) {
            throw new CorruptedFrameException(
                    "a field in a peer message has an invalid length: " + length + " bytes exceed the limit of " + max);
        }
        return readExactly(in, length);
    }

    static byte[] readExactly(ByteBuf in, int length) {
        if (length > in.readableBytes()) {
            throw new CorruptedFrameException("a message is truncated");
        }
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }
}
