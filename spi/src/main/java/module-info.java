// The interfaces for plugins, and ready-made parts for them.
open module io.quorate.spi {
    requires transitive io.quorate.api;
    requires transitive com.google.guice;
    requires transitive jakarta.inject;
    requires transitive org.slf4j;
    requires transitive typesafe.config;
    requires java.logging;
    requires com.esotericsoftware.kryo.kryo5;
    // Guice needs Guava, but cannot say so, because it is an automatic module.
    requires com.google.common;

    exports io.quorate.spi;
    exports io.quorate.spi.disk;
    exports io.quorate.spi.logging;
    exports io.quorate.spi.plugin;
    exports io.quorate.spi.stream;
    exports io.quorate.spi.support;
    exports io.quorate.spi.tls;
    exports io.quorate.spi.wire;
}
