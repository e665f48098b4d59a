module shop {
    requires io.quorate;

    exports shop.commands;

    opens shop.state;

    // The narrowest lines with which a replica starts. The testkit and a remote client need those above.
    exports shop.narrow.commands to io.quorate;
    opens shop.narrow to io.quorate;
    opens shop.narrow.plugin to com.google.guice;
}
