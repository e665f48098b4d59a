package io.quorate.internal.format;

import io.quorate.api.StateMachine;
import io.quorate.internal.shape.Shape;

/** The formats of everything that a client sends and receives. They do not depend on the state. Thread-safe. */
public final class RequestFormats {
    private final CommandFormat commands;
    private final QueryFormat queries;
    private final ShapeBuilder shape;

    private RequestFormats(StateMachine<?> machine, TypeProblems problems) {
        Formats formats = Formats.ofCommands(machine, problems);
        commands = new CommandFormat(formats, machine.types());
        queries = new QueryFormat(formats, machine.types());
        shape = ShapeBuilder.ofRequests(machine, formats);
        machine.parts().forEach((number, part) -> {
            RequestFormats added = new RequestFormats(part.machine(), problems);
            commands.add(number, part.versions(), added.commands);
            queries.add(number, added.queries);
            shape.add(number, added.shape);
        });
    }

    /**
     * Creates the formats of an application and its parts.
     *
     * @throws IllegalArgumentException if types have no format; the message tells the developer what to do about each
     */
    public static RequestFormats of(StateMachine<?> machine) {
        TypeProblems problems = new TypeProblems();
        RequestFormats formats = new RequestFormats(machine, problems);
        problems.refuseIfAny();
        return formats;
    }

    public CommandFormat commands() {
        return commands;
    }

    public QueryFormat queries() {
        return queries;
    }

    /** Describes the types, so that a client can compare them with those of a node. */
    public Shape shape() {
        return shape.build();
    }
}
