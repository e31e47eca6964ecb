package dev.ironwright.invariants.scenario;

import com.google.common.base.Suppliers;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Resolves paths in the declared types of a model, as [StatePathResolver] does in one state.
///
/// A type is represented by its *cases*: the implementations of an interface, the cases of an
/// optional's content together with [#NONE], or else the type itself.
final class DeclaredTypes {
    /// The case of an empty `Optional`.
    static final TypeToken<?> NONE = TypeToken.of(Optional.class);

    private static final TypeToken<?> ANY = TypeToken.of(Object.class);

    private final Instance instance;
    private final Supplier<List<Class<?>>> referencedClasses =
            Suppliers.memoize(this::findReferencedClasses);

    /// Thrown if no state can have a path, or a value of the required form.
    static final class MismatchException extends RuntimeException {
        private static final long serialVersionUID = 1;

        MismatchException(String message) {
            super(message, null, false, false);
        }
    }

    DeclaredTypes(Instance instance) {
        this.instance = instance;
    }

    /// Returns the cases of the value at a path.
    ///
    /// @param state any state, which shows the variables that the model has
    /// @throws MismatchException if no state has the path
    List<TypeToken<?>> at(String path, GlobalState state) {
        var root = StatePathResolver.rootOf(path);
        var cases = rootCases(root, state);
        int end = root.length();
        var segment = StatePathResolver.PATH_SEGMENT_PATTERN.matcher(path);
        while (end < path.length()) {
            var owner = path.substring(0, end);
            if (!segment.region(end, path.length()).lookingAt()) {
                throw new MismatchException(
                        "expected a field or an index after %s in %s".formatted(owner, path));
            }
            if (owner.equals("ghost") && state.ghost().orElseThrow() instanceof Ghosts ghosts) {
                cases = ghostCases(ghosts, segment.group().substring(1));
            } else if (segment.group(1) == null) {
                cases = elementCases(owner, cases, segment.group(2), state);
            } else {
                cases = memberCases(owner, cases, segment.group(1));
            }
            end = segment.end();
        }
        return cases;
    }

    /// Returns the names with which a path can start.
    static List<String> rootNames(GlobalState state) {
        var names = new ArrayList<String>();
        state.hosts().forEach(it -> names.add(it.id().toString()));
        state.shared().ifPresent(_ -> names.add("shared"));
        state.ghost().ifPresent(_ -> names.add("ghost"));
        state.environment().ifPresent(_ -> names.add("environment"));
        return names;
    }

    private List<TypeToken<?>> rootCases(String root, GlobalState state) {
        int index = rootNames(state).indexOf(root);
        if (index < 0) {
            throw new MismatchException(
                    "there is no %s in the state; use one of %s".formatted(root, rootNames(state)));
        }
        return switch (root) {
            case "shared" -> sharedCases(state.shared().orElseThrow().getClass());
            case "ghost" -> ghostCases(state.ghost().orElseThrow());
            case "environment" -> casesOf(state.environment().orElseThrow().getClass());
            default -> casesOf(instance.role(index).state());
        };
    }

    /// A setup gives only initial values, whereas the actions declare the type.
    private List<TypeToken<?>> sharedCases(Class<?> current) {
        var declared = instance.model().actions().stream().flatMap(it -> it.shared().stream());
        return union(Stream.concat(Stream.of(current), declared).distinct().map(TypeToken::of));
    }

    private List<TypeToken<?>> ghostCases(Object ghost) {
        return casesOf(argument(TypeToken.of(ghost.getClass()), Ghost.class, 0));
    }

    private List<TypeToken<?>> ghostCases(Ghosts ghosts, String name) {
        var ghost = ghosts.byName().get(name);
        if (ghost == null) {
            throw new MismatchException(
                    "there is no ghost %s; use one of %s"
                            .formatted(name, ghosts.byName().keySet()));
        }
        return ghostCases(ghost);
    }

    private List<TypeToken<?>> memberCases(String owner, List<TypeToken<?>> cases, String name) {
        var members = flatMap(cases, it -> memberOf(it, name));
        if (members.isEmpty()) {
            var names = cases.stream().flatMap(it -> namedMembers(it).keySet().stream()).toList();
            throw new MismatchException(
                    "there is no %s in %s; %s"
                            .formatted(
                                    name,
                                    owner,
                                    names.isEmpty()
                                            ? "compare it as a whole"
                                            : "use one of " + names.stream().distinct().toList()));
        }
        return members;
    }

    private static Optional<TypeToken<?>> memberOf(TypeToken<?> type, String name) {
        if (isUnknown(type)) {
            return Optional.of(ANY);
        }
        return type.getRawType().isRecord()
                ? StatePathResolver.findAccessorMethod(type.getRawType(), name)
                        .map(it -> type.resolveType(it.getGenericReturnType()))
                : Optional.ofNullable(namedMembers(type).get(name));
    }

    /// Returns the fields of a record, or what a path can select in a collection or map.
    static Map<String, TypeToken<?>> namedMembers(TypeToken<?> type) {
        var members = new LinkedHashMap<String, TypeToken<?>>();
        if (type.getRawType().isRecord()) {
            for (RecordComponent component : Records.components(type.getRawType())) {
                members.put(component.getName(), type.resolveType(component.getGenericType()));
            }
        }
        if (is(type, Collection.class) || is(type, Map.class)) {
            members.put("size", TypeToken.of(int.class));
        }
        if (mayBe(type, List.class)) {
            members.put("last", argument(type, Collection.class, 0));
        }
        if (is(type, Map.class)) {
            members.put("keys", setOf(argument(type, Map.class, 0)));
        }
        return members;
    }

    private static <E> TypeToken<Set<E>> setOf(TypeToken<E> element) {
        return new TypeToken<Set<E>>() {}.where(new TypeParameter<E>() {}, element);
    }

    private List<TypeToken<?>> elementCases(
            String owner, List<TypeToken<?>> cases, String key, GlobalState state) {
        var words = new ValueWords(state);
        var elements =
                flatMap(
                        cases,
                        type -> {
                            if (is(type, Map.class)) {
                                return words.mayPrintAs(casesOf(argument(type, Map.class, 0)), key)
                                        ? Optional.of(argument(type, Map.class, 1))
                                        : Optional.empty();
                            }
                            return isUnknown(type)
                                            || mayBe(type, List.class) && key.matches("\\d{1,9}")
                                    ? Optional.of(argument(type, Collection.class, 0))
                                    : Optional.empty();
                        });
        if (elements.isEmpty()) {
            var keys =
                    flatMap(
                            cases,
                            it ->
                                    is(it, Map.class)
                                            ? Optional.of(argument(it, Map.class, 0))
                                            : Optional.empty());
            throw new MismatchException(
                    "there is no [%s] in %s; %s"
                            .formatted(
                                    key,
                                    owner,
                                    keys.isEmpty()
                                            ? "only a list has indices, which are numbers from 0"
                                            : "its keys are printed as " + words.describe(keys)));
        }
        return elements;
    }

    /// Returns the cases of the elements of collections, and of the keys of maps.
    List<TypeToken<?>> contentsOf(List<TypeToken<?>> cases) {
        return flatMap(
                cases,
                type -> {
                    if (is(type, Map.class)) {
                        return Optional.of(argument(type, Map.class, 0));
                    }
                    return is(type, Collection.class) || isUnknown(type)
                            ? Optional.of(argument(type, Collection.class, 0))
                            : Optional.empty();
                });
    }

    /// Returns the cases of the messages that the model's code mentions.
    List<TypeToken<?>> messages() {
        var received = instance.model().actions().stream().flatMap(it -> it.message().stream());
        return union(
                Stream.<Class<?>>concat(received, Stream.of(Message.class, ConnectionReset.class))
                        .map(TypeToken::of));
    }

    private List<TypeToken<?>> flatMap(
            List<TypeToken<?>> cases, Function<TypeToken<?>, Optional<TypeToken<?>>> part) {
        return union(cases.stream().flatMap(it -> part.apply(it).stream()));
    }

    private List<TypeToken<?>> union(Stream<? extends TypeToken<?>> types) {
        return types.flatMap(it -> casesOf(it).stream()).distinct().toList();
    }

    private List<TypeToken<?>> casesOf(Class<?> type) {
        return casesOf(TypeToken.of(type));
    }

    List<TypeToken<?>> casesOf(TypeToken<?> type) {
        var raw = type.getRawType();
        if (raw == Optional.class) {
            var content = casesOf(argument(type, Optional.class, 0));
            return Stream.concat(content.stream(), Stream.of(NONE)).distinct().toList();
        }
        if (raw.isPrimitive()
                || raw.isEnum()
                || !Modifier.isAbstract(raw.getModifiers())
                || ModelClassIndex.isKnownLibrary(raw.getName())) {
            return List.of(type);
        }
        var subclasses =
                raw.isSealed()
                        ? List.of(raw.getPermittedSubclasses())
                        : referencedClasses.get().stream()
                                .filter(it -> it != raw && raw.isAssignableFrom(it))
                                .toList();
        return subclasses.isEmpty() && raw != Message.class
                ? List.of(ANY)
                : union(subclasses.stream().map(it -> subtype(type, it)));
    }

    private static TypeToken<?> subtype(TypeToken<?> type, Class<?> subclass) {
        try {
            return type.getSubtype(subclass);
        } catch (IllegalArgumentException _) {
            return TypeToken.of(subclass); // A type variable has no subtypes.
        }
    }

    private List<Class<?>> findReferencedClasses() {
        var index = new ModelClassIndex(instance.model().type());
        return index.reachableFrom(ModelClassIndex.rootClassNames(instance.model())).stream()
                .flatMap(it -> ClassFiles.dependencies(it).stream())
                .distinct()
                .filter(it -> !ModelClassIndex.isKnownLibrary(it))
                .<Class<?>>flatMap(it -> index.load(it).stream())
                .toList();
    }

    /// Returns a type argument of a supertype, which is unknown if the type does not give it.
    static TypeToken<?> argument(TypeToken<?> type, Class<?> supertype, int index) {
        return type.resolveType(supertype.getTypeParameters()[index]);
    }

    static boolean is(TypeToken<?> type, Class<?> supertype) {
        return supertype.isAssignableFrom(type.wrap().getRawType());
    }

    /// Returns true if a value of this type can be a `List`, or a `Set`.
    static boolean mayBe(TypeToken<?> type, Class<?> collection) {
        return is(type, collection)
                || is(type, Collection.class) && type.getRawType().isAssignableFrom(collection);
    }

    /// Returns true for a type such as `Object`, which says nothing about its values.
    static boolean isUnknown(TypeToken<?> type) {
        return List.of(Object.class, Record.class, Comparable.class, Enum.class, Iterable.class)
                .contains(type.getRawType());
    }
}
