package io.otedama.release;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What linking needs of a class file, as chapter 4 of the JVM specification describes it.
 *
 * @param members the access flags of each field and method, by its name and descriptor
 */
record ClassFile(int flags, List<String> supertypes, Map<String, Integer> members, List<Reference> references) {
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    /** @param member a name and descriptor; empty for the class itself */
    record Reference(String owner, String member) {}

    static ClassFile parse(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(8);
        int size = in.readUnsignedShort();
        int[] tags = new int[size];
        int[] first = new int[size];
        int[] second = new int[size];
        String[] texts = new String[size];
        for (int i = 1; i < size; i++) {
            tags[i] = in.readUnsignedByte();
            switch (tags[i]) {
                case 1 -> texts[i] = in.readUTF();
                case 5, 6 -> {
                    in.readLong();
                    i++;
                }
                case CLASS, 8, 16, 19, 20 -> first[i] = in.readUnsignedShort();
                case 15 -> in.skipNBytes(3);
                default -> {
                    first[i] = in.readUnsignedShort();
                    second[i] = in.readUnsignedShort();
                }
            }
        }
        int flags = in.readUnsignedShort();
        in.skipNBytes(2);
        List<String> supertypes = new ArrayList<>();
        int superclass = in.readUnsignedShort();
        if (superclass != 0) {
            supertypes.add(texts[first[superclass]]);
        }
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            supertypes.add(texts[first[in.readUnsignedShort()]]);
        }
        Map<String, Integer> members = readMembers(in, texts);
        members.putAll(readMembers(in, texts));

        List<Reference> references = new ArrayList<>();
        for (int i = 1; i < size; i++) {
            if (tags[i] == CLASS) {
                references.add(new Reference(texts[first[i]], ""));
            } else if (tags[i] == FIELD || tags[i] == METHOD || tags[i] == INTERFACE_METHOD) {
                references.add(new Reference(
                        texts[first[first[i]]], texts[first[second[i]]] + " " + texts[second[second[i]]]));
            }
        }
        return new ClassFile(flags, supertypes, members, references);
    }

    private static Map<String, Integer> readMembers(DataInputStream in, String[] texts) throws IOException {
        Map<String, Integer> members = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            members.put(texts[in.readUnsignedShort()] + " " + texts[in.readUnsignedShort()], flags);
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                in.skipNBytes(2);
                in.skipNBytes(in.readInt());
            }
        }
        return members;
    }
}
