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

    private static final int TAGS = 256;

    private Unions() {}

    /// A record component and its binary encoding.
    record Part(String name, Wire wire) {}

    /// The records and enums that a sealed type stands for, at whatever depth.
    static List<Class<?>> cases(Class<?> sealed) {
        var cases = new ArrayList<Class<?>>();
        for (var each : sealed.getPermittedSubclasses()) {
            if (each.isRecord() || each.isEnum()) {
                cases.add(each);
            } else if (each.isSealed()) {
                cases.addAll(cases(each));
            } else {
                throw new Ungeneratable(
                        ("cannot serialize the sealed type %s; make its subtype %s a"
                                        + " record or an enum")
                                .formatted(sealed.getSimpleName(), each.getSimpleName()));
            }
        }
        if (cases.size() > TAGS) {
            throw new Ungeneratable(
                    ("cannot serialize the sealed type %s, which has %d subtypes;"
                                    + " reduce them to at most %d")
                            .formatted(sealed.getSimpleName(), cases.size(), TAGS));
        }
        return cases;
    }

    /// The components of a record, with the types that its own type gives them.
    static List<Part> parts(TypeToken<?> record) {
        checkAdded(record.getRawType());
        return Records.components(record.getRawType()).stream()
                .map(component -> part(record, component))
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
            var first = components.getFirst().getType();
            boolean allowed =
                    i > 0
                            && i == components.size() - 1
                            && components.get(i).getType() == Map.class
                            && (Map.class.isAssignableFrom(first)
                                    || Collection.class.isAssignableFrom(first))
                            && !Message.class.isAssignableFrom(record)
                            && Arrays.stream(record.getInterfaces()).noneMatch(Class::isSealed);
            if (!allowed && components.get(i).isAnnotationPresent(Added.class)) {
                throw new Ungeneratable(
                        "@Added is misplaced in "
                                + record.getSimpleName()
                                + "; put it on a Map at the end of a nested record that starts with"
                                + " a collection or map");
            }
        }
    }

    private static Part part(TypeToken<?> record, RecordComponent component) {
        var where = record.getRawType().getSimpleName() + "." + component.getName();
        var wire = Wires.of(record.resolveType(component.getGenericType()), where);
        var mayBeNull =
                Arrays.stream(component.getAnnotatedType().getAnnotations())
                        .anyMatch(a -> a.annotationType().getSimpleName().equals("Nullable"));
        return new Part(component.getName(), mayBeNull ? new Wire.Nullable(wire) : wire);
    }

    /// True when a value of this type may hold values of the same type.
    static boolean isRecursive(TypeToken<?> type) {
        return reaches(new Wire.Named(type), type, new HashSet<>());
    }

    private static boolean reaches(Wire from, TypeToken<?> wanted, Set<TypeToken<?>> seen) {
        var next = new ArrayList<>(from.parts());
        if (from instanceof Wire.Named(var type) && seen.add(type)) {
            next.addAll(contents(type));
        }
        return next.stream()
                .anyMatch(
                        each -> each.equals(new Wire.Named(wanted)) || reaches(each, wanted, seen));
    }

    private static List<Wire> contents(TypeToken<?> type) {
        return type.getRawType().isRecord()
                ? parts(type).stream().map(Part::wire).toList()
                : cases(type.getRawType()).stream()
                        .filter(Class::isRecord)
                        .<Wire>map(each -> new Wire.Named(TypeToken.of(each)))
                        .toList();
    }
}
