module shop {
    requires io.quorate;

    exports shop.commands;

    opens shop.state;
}
