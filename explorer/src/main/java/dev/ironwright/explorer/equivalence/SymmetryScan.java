package dev.ironwright.explorer.equivalence;

import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.equivalence.Image.Kind;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Establishes from the bytecode that an action, a claim or the ghost variables commute with every
/// permutation that a model declares. The caller must verify that the initial states and the
/// domains of parameters are symmetric. Not thread-safe.
public final class SymmetryScan {

    private static final Set<String> OBJECT_METHODS = Set.of("equals", "hashCode", "compareTo");

    private final Instance instance;
    private final Map<Class<?>, List<Instance>> specifications;
    private final BytecodeIndex code;

    /// @param specifications the specifications with which each refinement was checked
    public SymmetryScan(Instance instance, Map<Class<?>, List<Instance>> specifications) {
        this.instance = instance;
        this.specifications = specifications;
        var roots = ModelClassIndex.rootClassNames(instance.model());
        instance.setup().ghosts().forEach(it -> roots.add(ClassFiles.internalName(it.getClass())));
        specifications.values().stream()
                .flatMap(List::stream)
                .forEach(it -> roots.addAll(ModelClassIndex.rootClassNames(it.model())));
        code = new BytecodeIndex(instance.model().type(), roots);
    }

    /// Returns a clause about code that might distinguish interchangeable hosts or values, or empty
    /// if there is none.
    ///
    /// @param part the class of an action, a claim or the ghost variables
    public Optional<String> findObstacle(Class<?> part) {
        try {
            if (Refinement.class.isAssignableFrom(part)) {
                scanRefinement(part);
            } else {
                var types = new SymmetricTypes(code, instance, List.of());
                var interpreter = newInterpreter(types);
                scan(part, interpreter);
                if (Ghost.class.isAssignableFrom(part)) {
                    // An update may return ghost variables of another class.
                    code.subtypes(Ghost.class).forEach(it -> scan(it, interpreter));
                }
            }
            return Optional.empty();
        } catch (AsymmetryException e) {
            return Optional.of(Objects.requireNonNull(e.getMessage()));
        }
    }

    private SymmetryInterpreter newInterpreter(SymmetricTypes types) {
        require(!types.hasMixedClasses(), "the symmetric values have different classes");
        return new SymmetryInterpreter(code, types, instance.setup().network().ordered());
    }

    /// Runs the methods through which the checker enters a class.
    private void scan(Class<?> part, SymmetryInterpreter interpreter) {
        var name = part.getSimpleName();
        require(code.contains(part), "the bytecode of " + name + " is not available");
        require(
                instance.model().claims().stream()
                        .filter(claim -> claim.record() == part)
                        .flatMap(claim -> claim.components().stream())
                        .noneMatch(Component.Abstraction.class::isInstance),
                name + " reads an abstract state");
        for (var body : entryPoints(part)) {
            var arguments = new ArrayList<>(List.of(Image.of(Kind.RENAMED, part)));
            body.type().parameterList().stream()
                    .skip(1)
                    .forEach(type -> arguments.add(argumentOf(part, code.load(type))));
            var result = interpreter.run(body, arguments);
            // The parts of a conjunction may come in any order.
            require(
                    result.isData()
                            || result.kind() == Kind.SHUFFLED && body.name().equals("parts"),
                    "%s.%s returns an order or a text".formatted(name, body.name()));
        }
    }

    private List<MethodBody> entryPoints(Class<?> part) {
        return code.subtypes(Object.class).stream()
                .filter(type -> type.isAssignableFrom(part))
                .flatMap(type -> code.methodsOf(type).stream())
                .filter(it ->
                        code.overridesLibraryMethod(it) && !OBJECT_METHODS.contains(it.name()))
                .toList();
    }

    private static Image argumentOf(Class<?> part, Class<?> type) {
        var image = Image.of(type == Iterable.class ? Kind.SHUFFLED : Kind.RENAMED, type);
        if (type == Local.class && Action.class.isAssignableFrom(part)) {
            return image.withRole(typeArgument(part, Action.class, 0));
        }
        return type == Hosts.class && ReadHosts.class.isAssignableFrom(part)
                ? image.withRole(typeArgument(part, ReadHosts.class, 1))
                : image;
    }

    private static Class<?> typeArgument(Class<?> type, Class<?> generic, int index) {
        return TypeToken.of(type).resolveType(generic.getTypeParameters()[index]).getRawType();
    }

    /// An abstraction may list the hosts of a role by index. A permutation then moves the elements
    /// of that list, so the specification must treat its positions as interchangeable too.
    private void scanRefinement(Class<?> refinement) {
        var name = refinement.getSimpleName();
        var checked = specifications.getOrDefault(refinement, List.of());
        require(!checked.isEmpty(), "the specification of " + name + " is not known");
        var abstractState = typeArgument(refinement, Refinement.class, 0);
        var types = new SymmetricTypes(code, instance, List.of(abstractState));
        var firstPass = newInterpreter(types);
        firstPass.allowListsByHostIn(abstractState);
        scan(refinement, firstPass);
        var listsByHost = firstPass.positionalFields();
        require(
                listsByHost.isEmpty() || !readsInstanceOf(refinement, abstractState),
                name + " reads a value of its abstract state's class");
        for (var specification : checked) {
            var interpreter = newInterpreter(types);
            interpreter.positionalFields().putAll(listsByHost);
            scan(refinement, interpreter);
            requireSymmetricSetup(specification, types, listsByHost);
            for (var action : specification.model().actions()) {
                interpreter
                        .positionalFields()
                        .putAll(positionsOf(action, specification, types, listsByHost.values()));
            }
            var model = specification.model();
            Stream.of(
                            model.actions().stream().map(ActionType::record),
                            model.limits().stream().map(it -> it.record()),
                            model.claims().stream()
                                    .filter(it -> it.is(Constraint.class))
                                    .map(ClaimType::record))
                    .<Class<?>>flatMap(parts -> parts)
                    .forEach(part -> scan(part, interpreter));
        }
    }

    /// The lists in a protocol's own state do not move with the hosts.
    private boolean readsInstanceOf(Class<?> refinement, Class<?> abstractState) {
        return new TextConversions(code, Set.of(abstractState)).mayHold(refinement);
    }

    private static void requireSymmetricSetup(
            Instance specification, SymmetricTypes types, Map<Field, Image> listsByHost) {
        var setup = specification.setup();
        boolean startsAlike =
                setup.shared().stream()
                        .allMatch(state ->
                                listsByHost.entrySet().stream()
                                        .allMatch(it ->
                                                it.getKey().trySetAccessible()
                                                        && ValueOrder.read(it.getKey(), state)
                                                                instanceof List<?> list
                                                        && list.size()
                                                                == sizeOf(it.getValue(), types)
                                                        && list.stream().distinct().count() == 1));
        boolean mayNamePoints =
                types.mayContainPoint(specification.bounds())
                        || setup.shared().stream().anyMatch(types::mayContainPoint)
                        || specification.actions().stream()
                                .anyMatch(it -> types.mayContainPoint(it.action()))
                        || Stream.concat(
                                        specification.model().limits().stream()
                                                .map(it -> it.record()),
                                        specification.model().claims().stream()
                                                .filter(it -> it.is(Constraint.class))
                                                .map(ClaimType::record))
                                .flatMap(it -> ValueOrder.fields(it).stream())
                                .anyMatch(it ->
                                        types.mayHoldPoint(it.getGenericType())
                                                && !it.getType()
                                                        .isInstance(setup.shared().getFirst()));
        require(
                startsAlike && !mayNamePoints && setup.roles().isEmpty() && setup.ghost().isEmpty(),
                "the setup of %s may distinguish them"
                        .formatted(specification.model().type().getSimpleName()));
    }

    /// Returns the parameters of an action that range over exactly the positions of a list.
    private static Map<Field, Image> positionsOf(
            ActionType action,
            Instance specification,
            SymmetricTypes types,
            Collection<Image> lists) {
        var positions = new HashMap<Field, Image>();
        for (var field : ValueOrder.fields(action.record())) {
            var domain =
                    specification.actions().stream()
                            .filter(it -> it.type().equals(action))
                            .map(it -> ValueOrder.read(field, it.action()))
                            .collect(Collectors.toSet());
            lists.stream()
                    .filter(list ->
                            field.getType() == int.class
                                    && domain.equals(
                                            Set.copyOf(Values.range(0, sizeOf(list, types) - 1))))
                    .forEach(list ->
                            positions.put(
                                    field,
                                    Image.of(Kind.POSITION, int.class).withRole(list.role())));
        }
        return positions;
    }

    private static int sizeOf(Image listByHost, SymmetricTypes types) {
        return types.sizeOf(Objects.requireNonNull(listByHost.role()));
    }

    private static void require(boolean isSymmetric, String clause) {
        if (!isSymmetric) {
            throw new AsymmetryException(clause);
        }
    }
}
