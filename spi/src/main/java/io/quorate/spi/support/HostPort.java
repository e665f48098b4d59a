package io.quorate.spi.support;

import io.quorate.spi.logging.ForeignText;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a node. The name is not looked up yet.
 *
 * @param host a name or an IP address, without brackets
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {
    private static final String NAME = "[^\\[\\]\\s\\p{Cntrl}";
    private static final Pattern FORM = Pattern.compile("(?:\\[(" + NAME + "]+)]|(" + NAME + ":]+)):([0-9]{1,5})");
    private static final Pattern GROUP = Pattern.compile("(.*:[0-9]+)/(0|[1-9][0-9]{0,3})");

    /**
     * Parses {@code host:port}. An IPv6 host is in brackets.
     *
     * @param text the address
     * @return its parts
     * @throws IllegalArgumentException with a sentence for the operator
     */
    public static HostPort parse(String text) {
        Matcher parts = FORM.matcher(text);
        int port = parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("'" + ForeignText.cut(text) + "' is not host:port, for instance"
                    + " \"10.0.0.1:7400\" or \"[fd00::1]:7400\", with a port of 1 to 65535");
        }
        return new HostPort(parts.group(1) == null ? parts.group(2) : parts.group(1), port);
    }

    /**
     * Parses the address of a node, which may end with the number of a group: {@code host:port} or {@code host:port/7}.
     * Groups in one process share a port.
     *
     * @param address the address
     * @return its parts, without the {@linkplain #group number}
     * @throws IllegalArgumentException with a sentence for the operator
     */
    public static HostPort ofNode(String address) {
        Matcher parts = GROUP.matcher(address);
        if (parts.matches()) {
            return parse(parts.group(1));
        }
        int slash = address.lastIndexOf('/');
        if (slash > 0 && FORM.matcher(address.substring(0, slash)).matches()) {
            throw new IllegalArgumentException("'" + ForeignText.cut(address) + "' is not host:port or host:port/GROUP;"
                    + " for the group, write 0 to 9999, without leading zeros, as in \"10.0.0.1:7400/7\"");
        }
        return parse(address);
    }

    /**
     * Returns the number at the end of an address such as {@code host:port/7}.
     *
     * @param address the address of a node
     * @return 0 to 9999; empty if the node has a port to itself
     */
    public static OptionalInt group(String address) {
        Matcher parts = GROUP.matcher(address);
        return parts.matches() ? OptionalInt.of(Integer.parseInt(parts.group(2))) : OptionalInt.empty();
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
