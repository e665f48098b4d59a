// What applications use: replicas, state machines, outcomes and metrics.
open module io.quorate.api {
    exports io.quorate.api;
}
