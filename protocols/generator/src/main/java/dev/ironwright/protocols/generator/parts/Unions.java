package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lists the subtypes of sealed types and the components of records, for codec generation.
final class Unions {

    private static final int MAX_TAGS = 256;

    private Unions() {}

    /// A record component and its binary encoding.
    record Component(String name, Encoding wire) {}

    /// Returns the records and enums that are direct or indirect subtypes of a sealed type.
    static List<Class<?>> cases(Class<?> sealedType) {
        var subtypes = new ArrayList<Class<?>>();
        for (var each : sealedType.getPermittedSubclasses()) {
            if (each.isRecord() || each.isEnum()) {
                subtypes.add(each);
            } else if (each.isSealed()) {
                subtypes.addAll(cases(each));
            } else {
                throw new Ungeneratable(
                        ("cannot serialize the sealed type %s; make its subtype %s a"
                                        + " record or an enum")
                                .formatted(sealedType.getSimpleName(), each.getSimpleName()));
            }
        }
        if (subtypes.size() > MAX_TAGS) {
            throw new Ungeneratable(
                    ("cannot serialize the sealed type %s, which has %d subtypes;"
                                    + " reduce them to at most %d")
                            .formatted(sealedType.getSimpleName(), subtypes.size(), MAX_TAGS));
        }
        return subtypes;
    }

    /// Returns the components of a record, with its type arguments substituted.
    static List<Component> components(TypeToken<?> record) {
        checkAdded(record.getRawType());
        return Records.components(record.getRawType()).stream()
                .map(component -> component(record, component))
                .toList();
    }

    /// Returns true if the record's last component is [Added].
    static boolean isExtended(Class<?> record) {
        var components = Records.components(record);
        return !components.isEmpty() && components.getLast().isAnnotationPresent(Added.class);
    }

    private static void checkAdded(Class<?> record) {
        var components = Records.components(record);
        for (int i = 0; i < components.size(); i++) {
            var firstType = components.getFirst().getType();
            boolean isAllowed =
                    i > 0
                            && i == components.size() - 1
                            && components.get(i).getType() == Map.class
                            && (Map.class.isAssignableFrom(firstType)
                                    || Collection.class.isAssignableFrom(firstType))
                            && !Message.class.isAssignableFrom(record)
                            && Arrays.stream(record.getInterfaces()).noneMatch(Class::isSealed);
            if (!isAllowed && components.get(i).isAnnotationPresent(Added.class)) {
                throw new Ungeneratable(
                        "@Added is misplaced in "
                                + record.getSimpleName()
                                + "; put it on a Map at the end of a nested record that starts with"
                                + " a collection or map");
            }
        }
    }

    private static Component component(TypeToken<?> record, RecordComponent component) {
        var location = record.getRawType().getSimpleName() + "." + component.getName();
        var wire = Encodings.of(record.resolveType(component.getGenericType()), location);
        var mayBeNull =
                Arrays.stream(component.getAnnotatedType().getAnnotations())
                        .anyMatch(a -> a.annotationType().getSimpleName().equals("Nullable"));
        return new Component(component.getName(), mayBeNull ? new Encoding.Nullable(wire) : wire);
    }

    /// Returns whether a value of this type can contain values of the same type.
    static boolean isRecursive(TypeToken<?> type) {
        return reaches(new Encoding.ModelType(type), type, new HashSet<>());
    }

    private static boolean reaches(
            Encoding from, TypeToken<?> target, Set<TypeToken<?>> visitedTypes) {
        var next = new ArrayList<>(from.children());
        if (from instanceof Encoding.ModelType(var type) && visitedTypes.add(type)) {
            next.addAll(contents(type));
        }
        return next.stream()
                .anyMatch(each ->
                        each.equals(new Encoding.ModelType(target))
                                || reaches(each, target, visitedTypes));
    }

    private static List<Encoding> contents(TypeToken<?> type) {
        return type.getRawType().isRecord()
                ? components(type).stream().map(Component::wire).toList()
                : cases(type.getRawType()).stream()
                        .filter(Class::isRecord)
                        .<Encoding>map(each -> new Encoding.ModelType(TypeToken.of(each)))
                        .toList();
    }
}
