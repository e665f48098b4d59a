// Locks, leadership, counters and maps.
open module io.quorate.coordination {
    requires transitive io.quorate;
    requires static net.javacrumbs.shedlock.core;

    exports io.quorate.coordination;
}
