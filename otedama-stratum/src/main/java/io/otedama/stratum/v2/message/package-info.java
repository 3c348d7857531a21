/**
 * The Stratum V2 messages: one record each, grouped in one class per subprotocol. Depends on {@code v2.frame} and
 * {@code core}.
 *
 * <pre>
 *   frame type -&gt; MessageType -&gt; MessageReader.read: every length is checked -&gt; the record
 *   the record -&gt; encode -&gt; FrameWriter
 *                    ^
 *                    +-- Layout: the components of the record, each with its FieldType
 * </pre>
 */
@NullMarked
package io.otedama.stratum.v2.message;

import org.jspecify.annotations.NullMarked;
