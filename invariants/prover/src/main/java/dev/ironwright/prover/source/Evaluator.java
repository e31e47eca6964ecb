package dev.ironwright.prover.source;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.library.LibraryCall;
import dev.ironwright.prover.library.Ordering;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Remedies;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

/// Calls a model's methods and constructors on symbolic values, by inlining their source.
public final class Evaluator {
    private static final Set<String> LIBRARY_PACKAGES =
            Set.of(
                    "java.lang",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    Protocol.class.getPackageName());

    private static final Set<String> LIBRARY_CLASSES =
            Set.of(
                    "org.pcollections.TreePMap",
                    "com.google.common.primitives.Ints",
                    "com.google.common.collect.ImmutableSet",
                    "com.google.common.collect.ImmutableList");

    private final SourceIndex sources;
    private final Methods methods;
    private final OpaqueCode opaqueCode;
    private List<Class<?>> neededGhosts = List.of();
    private final Ordering naturalOrder =
            Ordering.natural((a, b) -> call(a, Comparable.class, "compareTo", b).term());
    private final Expressions expressions;
    private final Statements statements;
    private final CallStack callStack;
    private final Substitutes substitutes;
    private final boolean tracksCopies;
    private Optional<LoopInvariants> loopInvariants = Optional.empty();

    /// Creates an evaluator.
    ///
    /// @param provesLiveness whether it matters that a step changes the state at all
    public Evaluator(SourceIndex sources, boolean provesLiveness) {
        this.sources = sources;
        methods = sources.methods();
        callStack = new CallStack(sources);
        substitutes = new Substitutes(sources, this);
        tracksCopies = provesLiveness && CollectionOrders.mayVary(sources);
        opaqueCode = new OpaqueCode(sources);
        expressions = new Expressions(sources, this);
        statements = new Statements(sources, expressions, this);
    }

    /// Lets the loops of these ghosts do without an invariant. A ghost affects no step, so such a
    /// loop only weakens what is known of that ghost.
    public void needGhosts(List<Class<?>> ghosts) {
        neededGhosts = ghosts;
    }

    boolean isInNeededGhost(Tree code) {
        return neededGhosts.stream().anyMatch(it -> sources.isInside(code, it));
    }

    public SourceIndex sources() {
        return sources;
    }

    public OpaqueCode opaqueCode() {
        return opaqueCode;
    }

    /// Returns true if a copy of a collection may have another order. It is then never the same
    /// symbolic value as its original.
    public boolean tracksCopies() {
        return tracksCopies;
    }

    private Value libraryResult(Value result) {
        return tracksCopies ? CollectionOrders.asCopy(result) : result;
    }

    /// Makes loops use the `invariant` methods of a contract.
    public LoopInvariants useInvariantsOf(Composite contract) {
        var invariants = new LoopInvariants(this, contract);
        loopInvariants = Optional.of(invariants);
        return invariants;
    }

    Optional<LoopInvariants> loopInvariants() {
        return loopInvariants;
    }

    Expressions expressions() {
        return expressions;
    }

    Substitutes substitutes() {
        return substitutes;
    }

    SortedCollections sortedCollections() {
        return new SortedCollections(sources, naturalOrder);
    }

    CallStack callStack() {
        return callStack;
    }

    Statements statements() {
        return statements;
    }

    /// Calls the method that `declaringType` declares with this name and number of parameters.
    public Value call(
            Value receiver, Class<?> declaringType, String methodName, Value... arguments) {
        return invoke(
                methods.methodOf(declaringType, methodName, arguments.length),
                receiver,
                List.of(arguments));
    }

    /// Evaluates a goal, in which each conjunct of a method without parameters is a check that
    /// [Waivers] can blame.
    public <T> T byConjunct(
            Class<?> type, Class<?> declaringType, String methodName, Supplier<T> goal) {
        var method =
                sources.declarationOf(
                        methods.overrideIn(type, methods.methodOf(declaringType, methodName, 0)));
        return method == null
                ? goal.get()
                : Waivers.byConjunct(
                        sources,
                        method,
                        it -> new Waivers.Check(it + " holds", /* isOfGoal= */ true),
                        goal);
    }

    /// Returns true if the model's source implements a method without parameters for a class.
    public boolean overrides(Class<?> type, Class<?> declaringType, String methodName) {
        return sources.declarationOf(
                        methods.overrideIn(type, methods.methodOf(declaringType, methodName, 0)))
                != null;
    }

    /// Calls the canonical constructor of a record.
    public Value construct(Class<?> recordClass, List<Value> arguments) {
        var constructor = methods.canonicalConstructorOf(recordClass);
        if (constructor.isEmpty() && !Library.isPlainRecord(recordClass)) {
            throw SourceIndex.missingSource("the record " + recordClass.getSimpleName());
        }
        return constructor
                .map(canonical -> construct(canonical, arguments))
                .orElseGet(() -> Library.construct(recordClass, arguments));
    }

    Value construct(ExecutableElement constructor, List<Value> arguments) {
        return Choices.resolveAll(arguments, it -> constructResolved(constructor, it));
    }

    private Value constructResolved(ExecutableElement constructor, List<Value> arguments) {
        Supplier<Value> body = () -> constructVisibly(constructor, arguments);
        return opaqueCode.hides(constructor)
                ? opaqueCode.callOrInline(
                        constructor, convertArguments(constructor, arguments), body)
                : body.get();
    }

    Value constructVisibly(ExecutableElement constructor, List<Value> arguments) {

        var type = sources.classOf(SourceIndex.ownerOf(constructor));
        if (!(sources.declarationOf(constructor) instanceof MethodTree declaration)) {
            return libraryResult(Library.construct(type, convertArguments(constructor, arguments)));
        }
        if (!type.isRecord()) {
            return constructStatelessObject(type, declaration);
        }
        sources.requirePlainRecord(type);
        if (!sources.elements().isCanonicalConstructor(constructor)) {
            throw new UnsupportedConstructException(
                    "a constructor that is not canonical", "Use a static factory method.");
        }
        // The fields are assigned after a compact constructor, so their use is rejected.
        var unassignedFields =
                Collections.<Value>nCopies(arguments.size(), new Value.Internal("unassigned"));
        return inline(
                constructor,
                new Composite(type, unassignedFields),
                arguments,
                bindings ->
                        UnknownValues.completeRecord(
                                type,
                                constructor.getParameters().stream()
                                        .map(parameter ->
                                                JavaTypes.convert(
                                                        bindings.find(parameter).orElseThrow(),
                                                        parameter.asType()))
                                        .toList()));
    }

    /// Creates a specification, which is the only object that need not be a record.
    private static Value constructStatelessObject(Class<?> type, MethodTree constructor) {
        if (!Specification.class.isAssignableFrom(type)
                || !constructor.getParameters().isEmpty()
                || constructor.getBody().getStatements().size() > 1) {
            throw new UnsupportedConstructException(
                    "an instance of the class " + type.getSimpleName(), "Use a record.");
        }
        return Value.composite(type);
    }

    /// Calls a method, with dynamic dispatch on each alternative of the receiver.
    Value invoke(ExecutableElement method, Value receiver, List<Value> arguments) {
        Translation.checkDeadline();
        return Choices.resolveAll(
                arguments,
                it -> JavaTypes.convert(dispatch(method, receiver, it), method.getReturnType()));
    }

    private Value dispatch(ExecutableElement method, Value receiver, List<Value> arguments) {
        if (method.getModifiers().contains(Modifier.STATIC)) {
            return invokeStatic(method, arguments);
        }
        UnaryOperator<Value> call =
                value -> Choices.mapAlternatives(value, it -> invokeVirtual(method, it, arguments));
        return LocalVariables.testsPresence(method.getSimpleName())
                ? call.apply(receiver)
                : Choices.resolve(receiver, call);
    }

    private Value invokeStatic(ExecutableElement method, List<Value> arguments) {
        Supplier<Value> body =
                () -> inline(method, Marker.UNDEFINED, arguments, _ -> Marker.UNDEFINED);
        if (opaqueCode.hides(method)) {
            return opaqueCode.callOrInline(method, convertArguments(method, arguments), body);
        }
        if (hasBody(method)) {
            return body.get();
        }
        var owner = SourceIndex.ownerOf(method);
        if (owner.getKind() == ElementKind.ENUM
                && method.getSimpleName().contentEquals("values")
                && arguments.isEmpty()) {
            return new Value.Internal(
                    new LibraryCall.Array(SymbolicCollection.constantsOf(sources.classOf(owner))));
        }
        return libraryResult(Library.callStatic(libraryCall(method, arguments)));
    }

    private Value invokeVirtual(
            ExecutableElement declaredMethod, Value receiver, List<Value> arguments) {
        var name = declaredMethod.getSimpleName().toString();
        if (name.equals("hashCode")
                && !(Translation.unfolds()
                        && receiver instanceof Value.Scalar it
                        && it.type() == String.class)) {
            throw new UnsupportedConstructException("a hash code");
        }
        if (receiver instanceof Value.Lambda
                && declaredMethod.getModifiers().contains(Modifier.ABSTRACT)
                && isFunctionalMethod(declaredMethod)) {
            return receiver.call(convertArguments(declaredMethod, arguments).toArray(Value[]::new));
        }
        var method =
                switch (receiver) {
                    case Composite composite ->
                            methods.overrideIn(composite.type(), declaredMethod);
                    case Value.Scalar scalar ->
                            methods.overrideIn(
                                    requireNoConstantBodies(scalar.type()), declaredMethod);
                    default -> declaredMethod;
                };
        boolean isEquals = name.equals("equals") && arguments.size() == 1;
        boolean hasOpaqueReceiver =
                receiver instanceof Value.Scalar scalar && OpaqueTypes.isOpaque(scalar.type());
        boolean isHidden =
                hasOpaqueReceiver || opaqueCode.hides(method) || opaqueCode.hides(declaredMethod);
        Supplier<Value> body = () -> inline(method, receiver, arguments, _ -> Marker.UNDEFINED);
        if (!isEquals && isHidden && !OpaqueTypes.isContent(receiver)) {
            return opaqueCode.callOrInline(
                    method, Values.prepend(receiver, convertArguments(method, arguments)), body);
        }
        if (hasBody(method)) {
            return body.get();
        }
        if (isEquals) {
            return Value.of(Equality.of(receiver, arguments.getFirst()));
        }
        var component = arguments.isEmpty() ? componentOf(receiver, name) : Optional.<Value>empty();
        return component.orElseGet(
                () -> libraryResult(Library.call(receiver, libraryCall(method, arguments))));
    }

    /// Returns false for the methods of a `Part`, which is represented by a lambda.
    private boolean isFunctionalMethod(ExecutableElement method) {
        return !method.getSimpleName().contentEquals("equals")
                && sources.elements()
                        .isFunctionalInterface((TypeElement) SourceIndex.ownerOf(method));
    }

    private static Class<?> requireNoConstantBodies(Class<?> scalarClass) {
        if (scalarClass.isEnum() && scalarClass.isSealed()) {
            throw new UnsupportedConstructException(
                    "a method of an enum whose constants have bodies",
                    "Use a switch expression on this.");
        }
        return scalarClass;
    }

    boolean hasBody(ExecutableElement method) {
        return sources.declarationOf(method) instanceof MethodTree declaration
                && declaration.getBody() != null;
    }

    LibraryCall libraryCall(ExecutableElement method, List<Value> arguments) {
        var owner = SourceIndex.ownerOf(method);
        if (!LIBRARY_PACKAGES.contains(
                        sources.elements().getPackageOf(owner).getQualifiedName().toString())
                && !LIBRARY_CLASSES.contains(owner.toString())) {
            throw new UnsupportedConstructException(
                    "the method " + owner.getSimpleName() + "." + method.getSimpleName(),
                    Remedies.OPAQUE_METHOD);
        }
        var converted = new ArrayList<>(convertArguments(method, arguments));
        if (method.getSimpleName().contentEquals("thenComparing")
                && JavaTypes.isComparator(method.getParameters().getFirst().asType())) {
            // The other overloads take a lambda that returns a key.
            converted.set(0, new Value.Internal(Ordering.of(converted.getFirst())));
        }
        return new LibraryCall(
                owner.getSimpleName().toString(),
                method.getSimpleName().toString(),
                converted,
                naturalOrder);
    }

    /// Applies the parameter types. An array is accepted only as the variable-arity argument.
    private static List<Value> convertArguments(ExecutableElement method, List<Value> arguments) {
        var parameters = method.getParameters();
        var convertedArguments = new ArrayList<Value>();
        for (int i = 0; i < arguments.size(); i++) {
            var parameterType = parameters.get(Math.min(i, parameters.size() - 1)).asType();
            boolean isArrayParameter =
                    parameterType.getKind() == TypeKind.ARRAY
                            && arguments.size() == parameters.size();
            if (LibraryCall.isArray(arguments.get(i)) && !isArrayParameter) {
                throw new UnsupportedConstructException("an array", "Use a List.");
            }
            convertedArguments.add(JavaTypes.convert(arguments.get(i), parameterType));
        }
        return convertedArguments;
    }

    /// Returns the stored value of a record component, if the value has one with this name.
    static Optional<Value> componentOf(Value value, String name) {
        return value instanceof Composite(var type, var fields) && type.isRecord()
                ? componentIndex(type, name).map(fields::get)
                : Optional.empty();
    }

    private static Optional<Integer> componentIndex(Class<?> recordClass, String name) {
        int index =
                Records.components(recordClass).stream()
                        .map(RecordComponent::getName)
                        .toList()
                        .indexOf(name);
        return index < 0 ? Optional.empty() : Optional.of(index);
    }

    /// Evaluates `Copyable.with` for the component with this name.
    Value copyWith(Value original, String componentName, Value newValue) {
        return Choices.mapAlternatives(
                original,
                alternative -> {
                    if (!(alternative instanceof Composite(var type, var fields))
                            || componentOf(alternative, componentName).isEmpty()) {
                        throw new UnsupportedConstructException(
                                "with for anything but a record component",
                                "Call the record's constructor.");
                    }
                    return construct(
                            type,
                            Values.replace(
                                    fields,
                                    componentIndex(type, componentName).orElseThrow(),
                                    newValue));
                });
    }

    Value inline(
            ExecutableElement method,
            Value receiver,
            List<Value> arguments,
            Function<Bindings, Value> resultAtEnd) {
        if (method.isVarArgs()) {
            throw new UnsupportedConstructException("a method with variable arity", "Pass a List.");
        }
        var declaration = (MethodTree) Objects.requireNonNull(sources.declarationOf(method));
        return evaluateBody(
                declaration.getBody(),
                bind(new Bindings(receiver), method.getParameters(), arguments),
                resultAtEnd);
    }

    static Bindings bind(
            Bindings outerBindings, List<? extends Element> parameters, List<Value> arguments) {
        var bindings = outerBindings;
        for (int i = 0; i < parameters.size(); i++) {
            bindings =
                    bindings.with(
                            parameters.get(i),
                            JavaTypes.convert(arguments.get(i), parameters.get(i).asType()));
        }
        return bindings;
    }

    /// Evaluates the body of a method or a lambda.
    Value evaluateBody(Tree body, Bindings bindings, Function<Bindings, Value> resultAtEnd) {
        return callStack.enter(
                body,
                () ->
                        body instanceof StatementTree statement
                                ? statements.execute(statement, bindings, resultAtEnd)
                                : expressions.evaluate((ExpressionTree) body, bindings));
    }
}
