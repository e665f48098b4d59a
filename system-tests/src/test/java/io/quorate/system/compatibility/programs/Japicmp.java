package io.quorate.system.compatibility.programs;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiField;
import japicmp.model.JApiParameter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.CtField;

/** Asks japicmp for the changes of documented types and their own documented members that break sources or binaries. */
final class Japicmp {
    /** {@link TypeShapes} judges supertypes, because japicmp treats one that programs cannot name like any other. */
    private static final Set<JApiCompatibilityChangeType> OF_SUPERTYPES = Set.of(
            JApiCompatibilityChangeType.SUPERCLASS_REMOVED,
            JApiCompatibilityChangeType.SUPERCLASS_MODIFIED_INCOMPATIBLE,
            JApiCompatibilityChangeType.INTERFACE_REMOVED,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
            JApiCompatibilityChangeType.METHOD_REMOVED_IN_SUPERCLASS,
            JApiCompatibilityChangeType.FIELD_REMOVED_IN_SUPERCLASS);

    private final List<String> breaks = new ArrayList<>();

    private Japicmp() {}

    static List<String> breaks(Build release, Build present, PublishedTypes published) throws IOException {
        List<Class<?>> types = published.all();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        // With a higher level, japicmp would not compare a type or a member that has fallen below it.
        options.setAccessModifier(AccessModifier.PRIVATE);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(release.classPath().stream().map(Path::toString).toList());
        options.setNewClassPath(present.classPath().stream().map(Path::toString).toList());
        Japicmp report = new Japicmp();
        for (JApiClass type : new JarArchiveComparator(options).compare(jar(release, types), jar(present, types))) {
            report.add(type, release.type(type.getFullyQualifiedName()).orElseThrow(), published);
        }
        // Japicmp does not see the bridge method with which an interface implements a method that it narrows.
        types.stream()
                .filter(type -> present.type(type.getName())
                        .filter(now -> abstractMethods(type).containsAll(abstractMethods(now)))
                        .isPresent())
                .forEach(type ->
                        report.breaks.remove(type.getName() + ": method abstract added in implemented interface"));
        return report.breaks;
    }

    private static Set<String> abstractMethods(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(method -> method.getName()
                        + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                                .descriptorString())
                .collect(Collectors.toSet());
    }

    private static JApiCmpArchive jar(Build build, List<Class<?>> types) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Class<?> type : types) {
                Optional<byte[]> file = build.classFile(type.getName());
                if (file.isPresent()) {
                    zip.putNextEntry(new ZipEntry(Artifact.fileOf(type.getName())));
                    zip.write(file.get());
                }
            }
        }
        return new JApiCmpArchive(bytes.toByteArray(), "0.0.0", "published.jar");
    }

    private void add(JApiClass type, Class<?> before, PublishedTypes published) {
        String name = type.getFullyQualifiedName();
        add(name, type);
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return;
        }
        Set<String> documented = PublishedTypes.declaredMembers(before).stream()
                .filter(member -> published.documents(before, member))
                .map(Japicmp::signature)
                .collect(Collectors.toSet());
        Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                // A new method can break only those who implement the type, and no program implements a sealed one.
                .filter(member -> member.getChangeStatus() == JApiChangeStatus.NEW
                        ? !before.isSealed()
                        : documented.contains(signature(member)))
                .forEach(member -> add(name + "#" + signature(member), member));
        for (JApiField field : type.getFields()) {
            if (documented.contains(field.getName())) {
                add(name + "#" + field.getName(), field);
                addConstant(name + "#" + field.getName(), field);
            }
        }
    }

    private void add(String name, JApiCompatibility element) {
        for (JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            if (!(change.isBinaryCompatible() && change.isSourceCompatible())
                    && !OF_SUPERTYPES.contains(change.getType())) {
                breaks.add(name + ": "
                        + change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            }
        }
    }

    /** The compiler copies a constant into each program, which then disagrees with the library. */
    private void addConstant(String name, JApiField field) {
        Optional<Object> before = field.getOldFieldOptional().map(CtField::getConstantValue);
        Optional<Object> now = field.getNewFieldOptional().map(CtField::getConstantValue);
        if (before.isPresent() && field.getNewFieldOptional().isPresent() && !before.equals(now)) {
            breaks.add(name + ": constant changed from " + before.get() + " to " + now.orElse("a computed value"));
        }
    }

    private static String signature(JApiBehavior member) {
        return signature(member.getName(), member.getParameters().stream().map(JApiParameter::getType));
    }

    private static String signature(Member member) {
        return member instanceof Executable executable
                ? signature(
                        member.getName(),
                        Stream.of(executable.getParameterTypes()).map(Class::getTypeName))
                : member.getName();
    }

    private static String signature(String name, Stream<String> parameters) {
        return parameters.collect(Collectors.joining(", ", name.substring(name.lastIndexOf('.') + 1) + "(", ")"));
    }
}
