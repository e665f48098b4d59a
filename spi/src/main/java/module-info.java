// The interfaces for plugins, and ready-made parts for them.
open module io.quorate.spi {
    requires transitive io.quorate.api;
    requires transitive org.slf4j;
    requires java.logging;
    requires com.esotericsoftware.kryo.kryo5;
    // Only plugins need these, and the runtime requires them. A client works without them.
    requires static transitive com.google.guice;
    requires static transitive jakarta.inject;
    requires static transitive typesafe.config;

    exports io.quorate.spi;
    exports io.quorate.spi.disk;
    exports io.quorate.spi.logging;
    exports io.quorate.spi.plugin;
    exports io.quorate.spi.stream;
    exports io.quorate.spi.support;
    exports io.quorate.spi.tls;
    exports io.quorate.spi.wire;
}
