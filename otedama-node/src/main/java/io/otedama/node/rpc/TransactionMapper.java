package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Replaces each element of a response's {@code result.transactions} as soon as it has been read. A block template's
 * JSON tree is five times the size of its transactions, so it is never held as a whole.
 */
@FunctionalInterface
interface TransactionMapper {
    /** Keeps the response as it is. */
    TransactionMapper NONE = (transaction, index) -> transaction;

    JsonNode map(JsonNode transaction, int index);
}
