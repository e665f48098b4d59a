module visits {
    requires io.quorate.coordination;
}
