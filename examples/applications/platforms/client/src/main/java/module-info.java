module tickets {
    requires io.quorate.client;

    opens tickets;
}
