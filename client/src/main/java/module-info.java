// Uses a cluster from a process that is no member. The module is open, because the testkit runs its core.
open module io.quorate.client {
    requires transitive io.quorate.api;
    // Not transitive, because javac would then ask applications for Guice and HOCON.
    requires io.quorate.spi;
    requires io.quorate.common;

    exports io.quorate.client;
}
