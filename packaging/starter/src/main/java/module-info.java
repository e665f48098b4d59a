// The default modules as one dependency. Requiring it is the same as requiring io.quorate.
module io.quorate.starter {
    requires transitive io.quorate;
}
