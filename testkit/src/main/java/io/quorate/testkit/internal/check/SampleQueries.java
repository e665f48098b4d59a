package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates queries of an application from the values in its commands, so that they probably ask for existing data. */
final class SampleQueries {
    private static final int MAX_COMMANDS = 20;
    private static final int MAX_VARIANTS = 16;

    /** Its queries lack the fencing numbers after a load on purpose, and its clients then ask for them with a command. */
    private static final String COORDINATION = "io.quorate.coordination";

    private SampleQueries() {}

    static List<Query<?, ?>> of(StateMachine<?> machine, List<? extends Command<?, ?>> commands) {
        List<Object> values = commands.stream()
                .limit(MAX_COMMANDS)
                .flatMap(SampleQueries::components)
                .toList();
        return machine.types().stream()
                .filter(type -> !type.type().getPackageName().equals(COORDINATION))
                .filter(type -> type.isQuery() && type.type().isRecord())
                .flatMap(type ->
                        IntStream.range(0, MAX_VARIANTS).mapToObj(variant -> create(type.type(), values, variant)))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static Stream<Object> components(Object value) {
        Stream<Field> fields =
                value instanceof Record ? ObjectGraph.instanceFields(value.getClass()).stream() : Stream.empty();
        return Stream.concat(
                Stream.ofNullable(value), fields.flatMap(field -> components(ObjectGraph.read(field, value))));
    }

    /** Empty if the commands have no value for a primitive component, or if the constructor refuses the values. */
    private static Optional<Query<?, ?>> create(Class<?> type, List<Object> values, int variant) {
        Object[] components = Arrays.stream(type.getRecordComponents())
                .map(component ->
                        MethodType.methodType(component.getType()).wrap().returnType())
                .map(boxed ->
                        values.stream().filter(boxed::isInstance).distinct().toList())
                .map(fitting -> fitting.isEmpty() ? null : fitting.get(variant % fitting.size()))
                .toArray();
        try {
            return Optional.of((Query<?, ?>) ObjectGraph.createRecord(type, components));
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
