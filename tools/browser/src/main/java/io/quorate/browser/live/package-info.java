/**
 * The page of {@code ./quorate live}. {@code LiveServer} gives each open page a {@code Playback}, which sets the pace of a
 * {@code Run}. The run applies each {@code Action} to two {@code Side}s, one for each protocol, and describes them as a
 * {@code View}.
 */
package io.quorate.browser.live;
