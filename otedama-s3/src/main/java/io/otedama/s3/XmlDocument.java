package io.otedama.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The texts in an XML response, by paths such as {@code Error/Code}. Namespaces are ignored. Immutable. */
final class XmlDocument {
    private static final XmlDocument EMPTY = new XmlDocument(Map.of());

    /** S3's longest path has 63 characters. The limit bounds the memory that deep nesting could take. */
    private static final int MAX_PATH_CHARS = 200;

    private static final int MAX_ELEMENTS = 50_000;

    private final Map<String, List<String>> texts;

    private XmlDocument(Map<String, List<String>> texts) {
        this.texts = texts;
    }

    /** Returns an empty document if the content is not complete, well-formed XML, or if it has a DTD. */
    static XmlDocument parse(byte[] content) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // Given bytes, the parser would print each encoding error to stderr.
        String text = new String(content, UTF_8).replaceFirst("^\\uFEFF", "");
        try {
            return read(factory.createXMLStreamReader(new StringReader(text)));
        } catch (XMLStreamException | RuntimeException e) { // Some malformed DTDs cause unchecked exceptions.
            return EMPTY;
        }
    }

    private static XmlDocument read(XMLStreamReader reader) throws XMLStreamException {
        Map<String, List<String>> texts = new HashMap<>();
        StringBuilder path = new StringBuilder();
        StringBuilder text = new StringBuilder();
        int elements = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    path.append('/').append(reader.getLocalName());
                    text.setLength(0);
                    if (path.length() > MAX_PATH_CHARS || ++elements > MAX_ELEMENTS) {
                        return EMPTY;
                    }
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(reader.getText());
                case XMLStreamConstants.END_ELEMENT -> {
                    texts.computeIfAbsent(path.substring(1), key -> new ArrayList<>())
                            .add(text.toString());
                    text.setLength(0);
                    path.setLength(path.lastIndexOf("/"));
                }
                case XMLStreamConstants.DTD -> {
                    return EMPTY;
                }
                default -> {}
            }
        }
        return new XmlDocument(texts);
    }

    /** Returns the texts of all elements at a path, in document order. */
    List<String> all(String path) {
        return List.copyOf(texts.getOrDefault(path, List.of()));
    }

    /** Returns the text of the first element at a path, or an empty string. */
    String first(String path) {
        return texts.getOrDefault(path, List.of("")).get(0);
    }
}
