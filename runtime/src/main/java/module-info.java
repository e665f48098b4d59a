// Runs a replica under any protocol. The module is open, because the testkit and the tools use its internal packages,
// from the module path or from the class path.
open module io.quorate {
    requires transitive io.quorate.spi;
    requires transitive com.google.guice;
    requires transitive jakarta.inject;
    requires transitive typesafe.config;
    requires io.quorate.common;
    requires org.apache.commons.io;
    // Guice needs Guava, but cannot say so, because it is an automatic module.
    requires com.google.common;

    exports io.quorate;
    // These packages contain AdminClient and ChangeRequest, which are documented.
    exports io.quorate.internal.admin;
    exports io.quorate.internal.change;

    uses io.quorate.spi.plugin.Dialer;
    uses io.quorate.spi.plugin.Plugin;
    uses io.quorate.spi.plugin.StorageInspector;

    provides io.quorate.internal.format.ModuleAccess with
            io.quorate.internal.setup.RuntimeModuleAccess;
    provides io.quorate.spi.plugin.Plugin with
            io.quorate.internal.plugin.PolicyPlugin.Automatic,
            io.quorate.internal.plugin.PolicyPlugin.Joint,
            io.quorate.internal.plugin.PolicyPlugin.StopSign;
}
