module tape {
    requires io.quorate.spi;
}
