/**
 * The baseline that pools are measured against: a Netty loop that only parses submits, checks their hashes and
 * responds. It has no journal, accounts, duplicate filter, rate limits or timers.
 *
 * <pre>
 *   read --&gt; BareConnection: lines --+--&gt; SubmitScanner -&gt; BareLoop -&gt; response    all responses of a read: one flush
 *                                    +--&gt; other requests (Jackson)     -&gt; response
 *   newJob -&gt; BareJob: line in one direct buffer -&gt; one task per BareLoop -&gt; a view for each connection
 * </pre>
 */
@NullMarked
package io.otedama.bench.bare;

import org.jspecify.annotations.NullMarked;
