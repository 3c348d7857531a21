/**
 * The server side of Stratum V1: decodes requests and shares, and encodes jobs and responses. Depends on
 * {@code stratum.loop}, {@code stratum.transport} and {@code core}. The client also uses {@code Ascii},
 * {@code NotifyEncoder} and {@code ErrorResponse}.
 *
 * <pre>
 *   socket -&gt; V1Connection -&gt; LineDecoder -&gt; line
 *                                  |-- SubmitScanner ----\
 *                                  |-- V1RequestParser ---+-&gt; SubmitFields -&gt; ShareSubmission -&gt; IngressLane.submit
 *                                  \-- V1Connection itself: configure, subscribe, authorize, …
 *   ReplyQueue -&gt; V1Shares -&gt; V1Replies (constant bytes) -&gt; V1Outbound -&gt; one flush per turn
 *   job thread -&gt; EncodedJob (once per variant) -&gt; V1Loop -&gt; V1Connection.writeJob -&gt; V1Outbound
 * </pre>
 *
 * <p>Each event loop has one {@code V1Loop} with reusable decoding buffers, and each connection one {@code
 * V1Connection}, confined to its event loop. In steady state nothing is allocated from reading a submit to writing its
 * response.
 */
@NullMarked
package io.otedama.stratum.v1;

import org.jspecify.annotations.NullMarked;
