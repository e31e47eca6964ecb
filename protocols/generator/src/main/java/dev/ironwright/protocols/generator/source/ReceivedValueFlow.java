package dev.ironwright.protocols.generator.source;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;

import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.loader.ResolvedSources;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/// Follows the messages that a client receives, and their parts, through its code.
///
/// An expression evaluates to the types of the received values that it may be, or may hold in a
/// library's container. Declared types and patterns narrow them. Each variable, record component
/// and method result has one such set, whatever the order of the statements. A library's method
/// may return or store any of its inputs, and pass it to a lambda.
final class ReceivedValueFlow extends TreeScanner<Set<TypeElement>, TreePath> {

    private static final String MESSAGE = Message.class.getName();

    private final ResolvedSources javac;
    private final Set<ExecutableElement> reachedMethods = new LinkedHashSet<>();
    private final SetMultimap<Element, TypeElement> typesByHolder = HashMultimap.create();
    private final SetMultimap<Element, TypeElement> receiversByMethod = HashMultimap.create();
    private final Set<TypeElement> sentTypes = new HashSet<>();
    private final Set<Element> topLevelTypes = new HashSet<>();

    /// The received values that `this` may be in the current method.
    private Set<TypeElement> thisTypes = Set.of();

    /// @param classes the classes whose methods the client runs
    /// @param receiverName the name of those methods whose parameters hold received messages
    ReceivedValueFlow(ResolvedSources javac, List<TypeElement> classes, String receiverName) {
        this.javac = javac;
        for (var file : javac.syntaxTreesByFile().values()) {
            for (var type : file.getTypeDecls()) {
                if (elementAt(new TreePath(new TreePath(file), type)) instanceof TypeElement it) {
                    topLevelTypes.add(it);
                }
            }
        }
        classes.forEach(type -> reachedMethods.addAll(methodsOf(type)));
        reachedMethods.stream()
                .filter(method -> method.getSimpleName().contentEquals(receiverName))
                .flatMap(method -> method.getParameters().stream().skip(1))
                .forEach(input -> store(input, modelTypesIn(input.asType())));
        int previousSize;
        do {
            previousSize = factCount();
            List.copyOf(reachedMethods).forEach(this::evaluateBody);
        } while (factCount() > previousSize);
    }

    private int factCount() {
        return reachedMethods.size() + typesByHolder.size() + receiversByMethod.size();
    }

    /// Returns the types of the received values that the code may send as messages.
    Set<TypeElement> sentTypes() {
        return sentTypes;
    }

    /// Returns the types of the received values in each variable. A record's field stands for
    /// its component.
    SetMultimap<Element, TypeElement> typesByHolder() {
        return typesByHolder;
    }

    private List<ExecutableElement> methodsOf(TypeElement type) {
        return ElementFilter.methodsIn(javac.task().getElements().getAllMembers(type));
    }

    private void evaluateBody(ExecutableElement method) {
        var path = javac.trees().getPath(method);
        if (path != null) {
            thisTypes = Set.copyOf(receiversByMethod.get(method));
            store(method, scan(path.getLeaf(), path.getParentPath()));
        }
    }

    @Override
    public Set<TypeElement> reduce(
            @Nullable Set<TypeElement> some, @Nullable Set<TypeElement> others) {
        return Set.copyOf(Sets.union(orEmpty(some), orEmpty(others)));
    }

    private static Set<TypeElement> orEmpty(@Nullable Set<TypeElement> types) {
        return types == null ? Set.of() : types;
    }

    /// Evaluates an expression, or the results that a statement returns or yields.
    @Override
    public Set<TypeElement> scan(@Nullable Tree tree, TreePath parent) {
        if (tree == null) {
            return Set.of();
        }
        var path = new TreePath(parent, tree);
        Set<TypeElement> types =
                switch (tree) {
                    case IdentifierTree _ -> readName(elementAt(path));
                    case MemberSelectTree it ->
                            read(elementAt(path), scan(it.getExpression(), path));
                    case MethodInvocationTree it -> call(receiverOf(it), it.getArguments(), path);
                    case NewClassTree it -> call(null, it.getArguments(), path);
                    case VariableTree it -> bind(it, scan(it.getInitializer(), path), parent);
                    case AssignmentTree it ->
                            bind(it.getVariable(), scan(it.getExpression(), path), path);
                    case InstanceOfTree it ->
                            bind(it.getPattern(), scan(it.getExpression(), path), path);
                    case SwitchTree it -> select(it.getExpression(), it.getCases(), path);
                    case SwitchExpressionTree it -> select(it.getExpression(), it.getCases(), path);
                    case EnhancedForLoopTree it -> {
                        bind(it.getVariable(), scan(it.getExpression(), path), path);
                        yield scan(it.getStatement(), path);
                    }
                    default -> orEmpty(tree.accept(this, path));
                };
        return switch (tree) {
            case ExpressionStatementTree _, VariableTree _ -> Set.of();
            case ExpressionTree _ -> narrow(types, javac.trees().getTypeMirror(path));
            default -> types;
        };
    }

    private static @Nullable Tree receiverOf(MethodInvocationTree call) {
        return call.getMethodSelect() instanceof MemberSelectTree it ? it.getExpression() : null;
    }

    private Set<TypeElement> select(Tree selector, List<? extends CaseTree> cases, TreePath path) {
        var types = scan(selector, path);
        cases.forEach(it -> it.getLabels().forEach(label -> bind(label, types, path)));
        return orEmpty(scan(cases, path));
    }

    /// Assigns a value to a variable, or matches it with a pattern. Returns the value.
    private Set<TypeElement> bind(@Nullable Tree target, Set<TypeElement> types, TreePath parent) {
        if (target == null) {
            return types;
        }
        var path = new TreePath(parent, target);
        switch (target) {
            case PatternCaseLabelTree it -> bind(it.getPattern(), types, path);
            case BindingPatternTree it -> bind(it.getVariable(), types, path);
            case DeconstructionPatternTree it -> {
                var type = (DeclaredType) javac.trees().getTypeMirror(path);
                var components = ((TypeElement) type.asElement()).getRecordComponents();
                for (int i = 0; i < components.size(); i++) {
                    var part = read(components.get(i).getAccessor(), narrow(types, type));
                    bind(it.getNestedPatterns().get(i), part, path);
                }
            }
            default -> {
                if (elementAt(path) instanceof VariableElement variable) {
                    store(variable, types);
                }
            }
        }
        return types;
    }

    /// Evaluates a simple name. The compiler represents `this` as a field.
    private Set<TypeElement> readName(@Nullable Element element) {
        boolean isField = element != null && element.getKind() == ElementKind.FIELD;
        return read(element, isField ? thisTypes : Set.of());
    }

    /// Evaluates a variable, or a member of the given receiver.
    private Set<TypeElement> read(@Nullable Element member, Set<TypeElement> receiver) {
        if (member == null || !isInModel(member)) {
            return receiver;
        }
        var holder = holderOf(member);
        var type = holder instanceof ExecutableElement it ? it.getReturnType() : holder.asType();
        return reduce(
                typesByHolder.get(holder), receiver.isEmpty() ? Set.of() : modelTypesIn(type));
    }

    private Set<TypeElement> call(
            @Nullable Tree receiver, List<? extends Tree> arguments, TreePath path) {
        if (!(elementAt(path) instanceof ExecutableElement method)) {
            return Set.of();
        }
        var receiverTypes = scan(receiver, path);
        var argumentTypes = arguments.stream().map(it -> scan(it, path)).toList();
        var result = invoke(method, receiverTypes, argumentTypes);
        var inputs = argumentTypes.stream().reduce(receiverTypes, this::reduce);
        for (var argument : arguments) {
            if (argument instanceof LambdaExpressionTree lambda) {
                lambda.getParameters().forEach(it -> bind(it, inputs, path));
            } else if (argument instanceof MemberReferenceTree
                    && elementAt(new TreePath(path, argument))
                            instanceof ExecutableElement target) {
                if (method.getSimpleName().contentEquals("with")) {
                    store(target, argumentTypes.getLast());
                }
                var targetInputs = target.getParameters().stream().map(_ -> inputs).toList();
                var owner = narrow(inputs, ownerOf(target).asType());
                result = reduce(result, invoke(target, owner, targetInputs));
            }
        }
        if (!isInModel(method)) {
            var container = receiver;
            while (container instanceof MethodInvocationTree view) {
                container = receiverOf(view);
            }
            bind(container, argumentTypes.stream().reduce(Set.of(), this::reduce), path);
        }
        return result;
    }

    private Set<TypeElement> invoke(
            ExecutableElement method, Set<TypeElement> receiver, List<Set<TypeElement>> arguments) {
        if (!isInModel(method)) {
            for (int i = 0; i < arguments.size(); i++) {
                // Only the API's methods that send a message or create a packet have this type.
                if (erased(parameterOf(method, i)).toString().equals(MESSAGE)) {
                    sentTypes.addAll(arguments.get(i));
                }
            }
            return arguments.stream().reduce(receiver, this::reduce);
        }
        var owner = ownerOf(method);
        if (method.getKind() == ElementKind.CONSTRUCTOR) {
            reachedMethods.addAll(methodsOf(owner));
        }
        reachedMethods.add(method);
        var elements = javac.task().getElements();
        var result = new HashSet<TypeElement>();
        for (var target : reachedMethods) {
            if (target.equals(method) || elements.overrides(target, method, ownerOf(target))) {
                for (int i = 0; i < arguments.size(); i++) {
                    store(parameterOf(target, i), arguments.get(i));
                    if (elements.isCanonicalConstructor(target) && !target.isVarArgs()) {
                        store(owner.getRecordComponents().get(i).getAccessor(), arguments.get(i));
                    }
                }
                receiversByMethod.putAll(target, receiver);
                result.addAll(read(target, receiver));
            }
        }
        return result;
    }

    private static VariableElement parameterOf(ExecutableElement method, int argumentIndex) {
        var parameters = method.getParameters();
        return parameters.get(Math.min(argumentIndex, parameters.size() - 1));
    }

    private static TypeElement ownerOf(ExecutableElement method) {
        return (TypeElement) Objects.requireNonNull(method.getEnclosingElement());
    }

    private void store(Element target, Set<TypeElement> types) {
        typesByHolder.putAll(holderOf(target), types);
    }

    /// Returns the field of a record's accessor, or else the element itself.
    private Element holderOf(Element element) {
        if (element instanceof ExecutableElement method
                && javac.task().getElements().recordComponentFor(method) != null) {
            for (var field : ElementFilter.fieldsIn(ownerOf(method).getEnclosedElements())) {
                if (field.getSimpleName().equals(method.getSimpleName())) {
                    return field;
                }
            }
        }
        return element;
    }

    /// Returns the intersections of the types with those that a declared type mentions.
    private Set<TypeElement> narrow(Set<TypeElement> types, @Nullable TypeMirror declared) {
        var narrowed = new HashSet<TypeElement>();
        for (var type : types) {
            for (var bound : typesIn(declared).toList()) {
                if (javac.task().getTypes().isSubtype(erased(type), erased(bound))) {
                    narrowed.add(type);
                } else if (javac.task().getTypes().isSubtype(erased(bound), erased(type))) {
                    narrowed.add(bound);
                }
            }
        }
        return narrowed;
    }

    private Set<TypeElement> modelTypesIn(TypeMirror declared) {
        return typesIn(declared)
                .filter(it -> isInModel(it) || it.getQualifiedName().contentEquals(MESSAGE))
                .collect(Collectors.toSet());
    }

    private Stream<TypeElement> typesIn(@Nullable TypeMirror type) {
        if (type == null) {
            return Stream.empty();
        }
        return switch (type) {
            case ArrayType it -> typesIn(it.getComponentType());
            case IntersectionType it -> it.getBounds().stream().flatMap(this::typesIn);
            case DeclaredType it ->
                    Stream.concat(
                            Stream.of((TypeElement) it.asElement()),
                            it.getTypeArguments().stream().flatMap(this::typesIn));
            case TypeVariable _, WildcardType _ -> typesIn(javac.task().getTypes().erasure(type));
            default -> Stream.empty();
        };
    }

    private TypeMirror erased(Element element) {
        return javac.task().getTypes().erasure(element.asType());
    }

    private boolean isInModel(Element element) {
        var owner = element.getEnclosingElement();
        return topLevelTypes.contains(element) || (owner != null && isInModel(owner));
    }

    private @Nullable Element elementAt(TreePath path) {
        return javac.trees().getElement(path);
    }
}
