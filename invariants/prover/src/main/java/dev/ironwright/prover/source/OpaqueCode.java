package dev.ironwright.prover.source;

import com.sun.source.tree.MethodTree;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.history.History;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/// Translates the uses of [Opaque] methods and types to [UnknownCalls].
public final class OpaqueCode {
    private static final String GHOST = "the ghost variables";
    private static final String UNREAD_GHOSTS = "the ghosts that no requested claim reads";

    private final SourceIndex sources;
    private final PurityCheck purityCheck;
    private final ExternalCode externalCode;
    private final Set<Element> opaqueTypes = new HashSet<>();
    private final Map<Element, Boolean> opacityByMember = new HashMap<>();
    private final Map<Element, UnknownCalls.Callee> calleesByMember = new HashMap<>();
    private Predicate<Class<?>> isHiddenGhost = _ -> false;

    private final Set<String> names = new TreeSet<>();
    private BiConsumer<Element, List<Value>> observer = (_, _) -> {};

    OpaqueCode(SourceIndex sources) {
        this.sources = sources;
        externalCode = new ExternalCode(sources);
        purityCheck =
                Translation.unfolds()
                        ? sources.sharedPurityCheck()
                        : new PurityCheck(sources, externalCode);
        sources.declaredTypes().stream()
                .filter(it -> isOpaqueType(it) && OpaqueTypes.isOpaque(sources.classOf(it)))
                .forEach(element -> {
                    var type = sources.classOf(element);
                    opaqueTypes.add(element);
                    names.add(sources.locatedAt(type, () -> checkedRootOf(type)).getSimpleName());
                });
    }

    private static boolean isOpaqueType(TypeElement type) {
        return type.getAnnotation(Opaque.class) != null
                || type.getInterfaces().stream()
                        .anyMatch(
                                it -> isOpaqueType((TypeElement) ((DeclaredType) it).asElement()));
    }

    private Class<?> checkedRootOf(Class<?> type) {
        if (!type.isRecord() && !type.isInterface()) {
            throw new UnsupportedConstructException(
                    "the opaque type "
                            + type.getSimpleName()
                            + ", which is neither a record nor an interface",
                    "Mark its methods @Opaque instead.");
        }
        if (Stream.of(Message.class, Action.class, Claim.class)
                .anyMatch(it -> it.isAssignableFrom(type))) {
            throw new UnsupportedConstructException(
                    "an opaque message, action or claim",
                    "Mark its helper methods, or the types of its components, @Opaque instead.");
        }
        sources.requirePlainRecord(type);
        return OpaqueTypes.rootOf(type);
    }

    /// Returns the opaque types, and the other opaque methods that have been called.
    public List<String> names() {
        return List.copyOf(names);
    }

    /// Returns the classes of unknown libraries that opaque code uses or belongs to.
    public List<String> externalNames() {
        return externalCode.usedNames();
    }

    /// Returns the evidence against the assumptions about the values of the code called so far.
    public OpaqueHazards hazards() {
        var code = purityCheck.inspectedTrees();
        return calleesByMember.isEmpty()
                ? OpaqueHazards.NONE
                : new HazardSearch(sources, opaqueTypes, calleesByMember.keySet()).findIn(code);
    }

    boolean hides(Element member) {
        return opacityByMember.computeIfAbsent(
                member,
                _ ->
                        opaqueTypes.contains(SourceIndex.ownerOf(member))
                                || isOfHistory(member)
                                || member.getAnnotation(Opaque.class) != null);
    }

    private static boolean isOfHistory(Element member) {
        return SourceIndex.ownerOf(member).toString().equals(History.class.getName());
    }

    public static boolean isArbitrary(UnknownCalls.Callee callee) {
        return callee.key() instanceof Element member && isArbitrary(member);
    }

    static boolean isArbitrary(Element member) {
        var opaque = member.getAnnotation(Opaque.class);
        return opaque != null && opaque.arbitrary();
    }

    /// Returns the methods that have been called, and whose results stand for any value.
    public List<String> arbitraryNames() {
        return calleesByMember.values().stream()
                .filter(OpaqueCode::isArbitrary)
                .map(UnknownCalls.Callee::name)
                .sorted()
                .toList();
    }

    /// Treats all ghosts but these as opaque, so that the translation omits them.
    public void hideGhostsExcept(List<Class<?>> kept) {
        isHiddenGhost = type -> kept.stream().noneMatch(type::isAssignableFrom);
        names.add(kept.isEmpty() ? GHOST : UNREAD_GHOSTS);
    }

    /// Returns true if the translation may lack a ghost that the setup declares.
    public boolean mayOmitGhost() {
        return hidesGhost()
                || opaqueTypes.stream()
                        .anyMatch(it -> Ghost.class.isAssignableFrom(sources.classOf(it)));
    }

    boolean hidesGhost(Class<?> declaredType) {
        return isHiddenGhost.test(declaredType);
    }

    boolean hidesGhost() {
        return names.contains(GHOST) || names.contains(UNREAD_GHOSTS);
    }

    /// Calls a constructor or a method. The first argument of an instance method is its receiver.
    Value call(ExecutableElement member, List<Value> arguments) {
        if (arguments.contains(Marker.UNDEFINED)) {
            return Marker.UNDEFINED;
        }
        var callee = calleesByMember.computeIfAbsent(member, _ -> calleeOf(member));
        arguments.forEach(OpaqueCode::requireData);
        observer.accept(member, arguments);
        return callee.resultType() == void.class
                ? Marker.UNDEFINED
                : UnknownCalls.resultOf(callee, arguments);
    }

    /// Like [#call]. In the proof of a contract, it evaluates the body instead for a private
    /// helper, and for a call that the solver cannot represent, such as one with a lambda.
    Value callOrInline(ExecutableElement member, List<Value> arguments, Supplier<Value> body) {
        if (!Translation.unfolds() || isArbitrary(member)) {
            return call(member, arguments);
        }
        boolean isPrivate = member.getModifiers().contains(Modifier.PRIVATE);
        boolean isMethod = member.getKind() == ElementKind.METHOD;
        boolean isVirtual =
                isMethod && !isPrivate && !member.getModifiers().contains(Modifier.STATIC);
        if (isVirtual
                && arguments.getFirst() instanceof Value.Scalar it
                && it.type().isInterface()) {
            return call(sources.methods().declaredIn(it.type(), member), arguments);
        }
        if (!(sources.declarationOf(member) instanceof MethodTree tree) || tree.getBody() == null) {
            return call(member, arguments);
        }
        // Only a body shows which exceptions are certain.
        boolean isHelper =
                isMethod
                        && (isPrivate || Failures.isInSetup())
                        && member.getAnnotation(Opaque.class) == null;
        if (isHelper && !sources.methods().mayReach(member, member)) {
            return body.get();
        }
        try {
            return call(member, arguments);
        } catch (UnsupportedConstructException _) {
            return body.get();
        }
    }

    /// Runs an evaluation, and reports each of its calls.
    <T> T observing(BiConsumer<Element, List<Value>> listener, Supplier<T> evaluation) {
        var outer = observer;
        observer = listener;
        try {
            return evaluation.get();
        } finally {
            observer = outer;
        }
    }

    /// Reads a field of an opaque record, which must be the same as calling its accessor.
    Value read(Element field, Value receiver) {
        if (OpaqueTypes.isContent(receiver)) {
            return Evaluator.componentOf(receiver, field.getSimpleName().toString()).orElseThrow();
        }
        var accessor =
                ((TypeElement) SourceIndex.ownerOf(field))
                        .getRecordComponents().stream()
                                .filter(it -> it.getSimpleName().equals(field.getSimpleName()))
                                .findFirst()
                                .orElseThrow()
                                .getAccessor();
        if (sources.declarationOf(accessor) != null) {
            if (Translation.unfolds()) {
                return readStored(field, calleeOf(accessor), receiver);
            }
            throw new UnsupportedConstructException(
                    "a field of an opaque record that has its own accessor",
                    "Read it in a method of the record.");
        }
        return call(accessor, List.of(receiver));
    }

    private Value readStored(Element field, UnknownCalls.Callee accessor, Value receiver) {
        var callee =
                new UnknownCalls.Callee(
                        List.of(field),
                        accessor.name(),
                        accessor.parameterTypes(),
                        accessor.resultType(),
                        accessor.recordCheck(),
                        readerOf(field));
        return UnknownCalls.resultOf(callee, List.of(receiver));
    }

    private UnknownCalls.Implementation readerOf(Element field) {
        var owner = sources.classOf(SourceIndex.ownerOf(field));
        return receiver -> {
            var compiled = owner.getDeclaredField(field.getSimpleName().toString());
            compiled.setAccessible(true);
            return compiled.get(receiver.isEmpty() ? null : receiver.getFirst());
        };
    }

    /// Gives an opaque constant such as `EMPTY` one name, so that a contract can describe it.
    Value asConstant(Element field, Value value) {
        if (!(value instanceof Value.Scalar(var term, var type))
                || !OpaqueTypes.isOpaque(type)
                || !term.anySubterm(it -> UnknownCalls.isNewEachTime(it.name()))) {
            return value;
        }
        return UnknownCalls.resultOf(constantOf(field, type), List.of());
    }

    /// Returns the callee of an opaque method, constructor or constant.
    public UnknownCalls.Callee calleeFor(Element code) {
        return code instanceof ExecutableElement member
                ? calleesByMember.computeIfAbsent(member, _ -> calleeOf(member))
                : constantOf(code, sources.erasureOf(code.asType()));
    }

    private UnknownCalls.Callee constantOf(Element field, Class<?> type) {
        var name = field.getSimpleName().toString();
        return new UnknownCalls.Callee(field, name, List.of(), type, _ -> {}, readerOf(field));
    }

    /// Validation must be able to rebuild each argument, in order to make the real call.
    private static void requireData(Value value) {
        switch (value) {
            case Value.Scalar _ -> {}
            case Marker.UNDEFINED -> {}
            case Value.Composite(var type, var fields)
                    when type.isRecord() && !OpaqueTypes.isContent(value) ->
                    fields.forEach(OpaqueCode::requireData);
            case Value.OptionalValue optional -> requireData(optional.content());
            case Value.Choice choice ->
                    List.of(choice.ifTrue(), choice.ifFalse()).forEach(OpaqueCode::requireData);
            case SymbolicMap map ->
                    List.of(map.keys(), map.values().toSet()).forEach(OpaqueCode::requireData);
            // The proof of a contract inlines the call instead, which spares it the positions.
            case SymbolicCollection elements
                    when elements.isSet()
                            || (Translation.unfolds()
                                    ? elements.isIndexed()
                                    : elements.isOrdered()) ->
                    Failures.attempt(() -> {
                        elements.forEachSymbolicElement(OpaqueCode::requireData);
                        return elements;
                    });
            case SymbolicCollection _ ->
                    throw new UnsupportedConstructException(
                            "a list of unknown order as an argument of opaque code",
                            "Pass a Set, or pass the original collection and filter it in the"
                                    + " opaque code.");
            case Value.Internal(SymbolicClocks.View _) ->
                    throw new UnsupportedConstructException(
                            "an Environment as an argument of opaque code",
                            "Pass the readings of its clocks to a static method.");
            default ->
                    throw new UnsupportedConstructException(
                            "a lambda, a Local, a computed string or another object as an argument"
                                    + " of opaque code",
                            "Pass only values that a state could hold, and build strings in the"
                                    + " opaque code.");
        }
    }

    private UnknownCalls.Callee calleeOf(ExecutableElement member) {
        var owner = sources.classOf(SourceIndex.ownerOf(member));
        var name = owner.getSimpleName() + "." + member.getSimpleName();
        var parameters =
                member.getParameters().stream()
                        .map(it -> sources.erasureOf(it.asType()))
                        .toArray(Class<?>[]::new);
        Arrays.stream(parameters).forEach(OpaqueCode::requireDataType);
        if (isOfHistory(member)) {
            names.add(owner.getSimpleName());
        } else {
            purityCheck.check(member);
            if (!opaqueTypes.contains(SourceIndex.ownerOf(member))) {
                names.add(name);
            }
        }
        try {
            if (member.getKind() == ElementKind.CONSTRUCTOR) {
                var constructor = owner.getDeclaredConstructor(parameters);
                constructor.setAccessible(true);
                return new UnknownCalls.Callee(
                        member,
                        owner.getSimpleName(),
                        List.of(constructor.getGenericParameterTypes()),
                        owner,
                        sources::requirePlainRecord,
                        it -> constructor.newInstance(it.toArray()));
            }
            var method = owner.getDeclaredMethod(member.getSimpleName().toString(), parameters);
            method.setAccessible(true);
            boolean isStatic = member.getModifiers().contains(Modifier.STATIC);
            UnknownCalls.Implementation implementation =
                    isStatic
                            ? it -> method.invoke(null, it.toArray())
                            : it -> method.invoke(it.getFirst(), Values.tail(it).toArray());
            var types = List.of(method.getGenericParameterTypes());
            return new UnknownCalls.Callee(
                    member,
                    name,
                    isStatic ? types : Values.prepend(owner, types),
                    method.getGenericReturnType(),
                    sources::requirePlainRecord,
                    implementation);
        } catch (NoSuchMethodException _) {
            throw SourceIndex.missingSource("the method " + name);
        }
    }

    private static void requireDataType(Class<?> type) {
        boolean isGeneral =
                Stream.of(List.class, Set.class, Map.class).anyMatch(type::isAssignableFrom);
        if (type.isArray()
                || (!isGeneral
                        && Stream.of(Collection.class, Map.class, BaseStream.class)
                                .anyMatch(it -> it.isAssignableFrom(type)))) {
            throw new UnsupportedConstructException(
                    "a parameter of the type " + type.getSimpleName() + " in opaque code",
                    "Declare it as a List, a Set or a Map.");
        }
    }
}
