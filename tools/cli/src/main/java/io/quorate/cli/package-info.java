/**
 * The command line for operators: {@code quorate admin}, {@code config}, {@code log} and others.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>While {@code lock} is starting its command, it can miss SIGQUIT, SIGPIPE or a real-time signal to its process
 *       group. If that signal kills the command, {@code lock} does not wait for the descendants.
 *   <li>On Windows, the commands that messages suggest are quoted for a POSIX shell. {@code quorate.cmd} lacks the
 *       {@code test} and {@code bench} commands, and builds only on first use, so run {@code mvn clean} after editing
 *       the sources.
 *   <li>When {@code lock} gets SIGTERM, SIGINT or SIGHUP, the command and its descendants get SIGTERM, and SIGKILL
 *       after 10 seconds. If the whole process group gets SIGINT or SIGHUP, they first have 10 seconds to end. After a
 *       lost lease, SIGKILL comes before the next candidate can get the lock.
 *   <li>After a restore or a recovery, {@code locks} lists a greater fencing number than the holder received, and
 *       {@code --number} accepts both.
 * </ul>
 */
package io.quorate.cli;
