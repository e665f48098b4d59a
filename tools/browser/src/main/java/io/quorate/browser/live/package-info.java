/**
 * The page of {@code ./quorate live}. {@code LiveServer} gives each open page a {@code Playback}, which sets the pace of a
 * {@code Run}. The run applies each {@code Action} to one {@code Side} for each of the {@code Protocols}, and describes
 * them as a {@code View}. Only {@code Vocabulary} and {@code Scene} have texts for particular protocols.
 *
 * <p>The page is plain JavaScript with uPlot. {@code SceneTest} checks each scene's text against the clusters, and
 * {@code PageTest} drives the page in Chromium, if {@code chromium} and {@code chromedriver} are on the PATH.
 *
 * <h2>The parameters of the URL</h2>
 *
 * <ul>
 *   <li>{@code seed} determines the simulated network and disk delays.
 *   <li>{@code nodes} is 3, 4 or 5.
 *   <li>{@code autopilot=1} enables the autopilot. Nodes n1 to n3 then start as voters, and the others as standbys.
 *   <li>{@code do} lists up to 200 actions, each prefixed with its time in milliseconds: {@code cut:A:B}, {@code heal:A:B},
 *       {@code hub:A} (cuts all links except A's), {@code kill:A}, {@code restart:A}, {@code pause:A}, {@code resume:A},
 *       {@code kill-leader}, {@code replace}, {@code switch} and {@code repair} (heals everything). A run lasts at most ten
 *       minutes.
 *   <li>{@code at} is the time to which the simulator fast-forwards, and at which it freezes.
 * </ul>
 *
 * <h2>What the page measures</h2>
 *
 * <ul>
 *   <li>The nodes run the real runtime, with the default timeouts. Each node reports its own role, so an old and a new
 *       leader can briefly both have a crown.
 *   <li>Five clients each send a command every 50 ms, provided the previous one has been answered. After 500 ms without a
 *       result, a client retries on the next node. The resulting 100 commands per second are the offered load, not the
 *       maximum throughput.
 *   <li>The latency is the longest wait for any result in each 250 ms interval, including attempts on other nodes.
 *   <li>The time without service is the total length of all periods of at least 250 ms in which no client received a
 *       result.
 *   <li>With {@code --real}, all replicas share one process, and a cut link drops frames while its connection stays open.
 *       An overloaded machine makes outages look shorter than they were.
 * </ul>
 */
package io.quorate.browser.live;
