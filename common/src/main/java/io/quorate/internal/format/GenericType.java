package io.quorate.internal.format;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A type with its type arguments, which gives the members of its class their types. Equal types are equal objects.
 *
 * @param type the type. Each array in it is a {@link GenericArrayType}: the texts of stored shapes depend on that
 */
record GenericType(Type type) {
    static GenericType of(Type type) {
        return new GenericType(substituted(type, Map.of()));
    }

    /** Returns the class of the type; {@code Object} for a type parameter. */
    Class<?> raw() {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        } else if (type instanceof GenericArrayType array) {
            return new GenericType(array.getGenericComponentType()).raw().arrayType();
        } else if (type instanceof WildcardType any) {
            return new GenericType(any.getUpperBounds()[0]).raw();
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    /** Replaces the type parameters of this class and its supertypes in the type of a member. Unknown ones stay. */
    GenericType resolve(Type member) {
        Map<Type, Type> arguments = new HashMap<>();
        collect(arguments);
        return new GenericType(substituted(member, arguments));
    }

    private void collect(Map<Type, Type> arguments) {
        Class<?> raw = raw();
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] parameters = raw.getTypeParameters();
            for (int i = 0; i < parameters.length; i++) {
                arguments.putIfAbsent(parameters[i], generic.getActualTypeArguments()[i]);
            }
        }
        Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Arrays.stream(raw.getGenericInterfaces()))
                .forEach(above -> new GenericType(substituted(above, arguments)).collect(arguments));
    }

    private static Type substituted(Type type, Map<Type, Type> arguments) {
        if (type instanceof ParameterizedType generic) {
            return new Parameterized(generic.getRawType(), substituted(generic.getActualTypeArguments(), arguments));
        } else if (type instanceof GenericArrayType array) {
            return new ArrayOf(substituted(array.getGenericComponentType(), arguments));
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            return new ArrayOf(substituted(plain.getComponentType(), arguments));
        } else if (type instanceof WildcardType any) {
            return new Wildcard(substituted(any.getUpperBounds()[0], arguments));
        }
        return Objects.requireNonNullElse(arguments.get(type), type);
    }

    private static List<Type> substituted(Type[] types, Map<Type, Type> arguments) {
        return Arrays.stream(types).map(one -> substituted(one, arguments)).toList();
    }

    @Override
    public String toString() {
        return type.getTypeName();
    }

    private record Parameterized(Type getRawType, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getOwnerType() {
            return ((Class<?>) getRawType).getDeclaringClass();
        }

        @Override
        public String toString() {
            return arguments.stream()
                    .map(Type::getTypeName)
                    .collect(Collectors.joining(", ", getRawType.getTypeName() + "<", ">"));
        }
    }

    private record ArrayOf(Type getGenericComponentType) implements GenericArrayType {
        @Override
        public String toString() {
            return getGenericComponentType.getTypeName() + "[]";
        }
    }

    /** A lower bound says nothing about the values, so it is left out. */
    private record Wildcard(Type bound) implements WildcardType {
        @Override
        public Type[] getUpperBounds() {
            return new Type[] {bound};
        }

        @Override
        public Type[] getLowerBounds() {
            return new Type[0];
        }

        @Override
        public String toString() {
            return bound == Object.class ? "?" : "? extends " + bound.getTypeName();
        }
    }
}
