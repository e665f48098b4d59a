// Locks, leadership, counters and maps.
open module io.quorate.coordination {
    requires transitive io.quorate;
    requires io.quorate.common;
    requires static net.javacrumbs.shedlock.core;

    exports io.quorate.coordination;
}
