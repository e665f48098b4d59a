// The default modules as one dependency. Requiring it is the same as requiring io.quorate and io.quorate.client.
module io.quorate.starter {
    requires transitive io.quorate;
    requires transitive io.quorate.client;
}
