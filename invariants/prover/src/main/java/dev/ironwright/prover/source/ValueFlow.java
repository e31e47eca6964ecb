package dev.ironwright.prover.source;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;

import dev.ironwright.protocols.Copyable;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/// Follows a value through the variables, methods and records of a model. It ignores conditions
/// and the order of statements.
final class ValueFlow {
    private final SourceIndex sources;
    private final List<Tree> trees;

    /// The expressions that read a variable or a record component, or that call a method.
    private final ListMultimap<Element, Tree> uses = ArrayListMultimap.create();

    ValueFlow(SourceIndex sources) {
        this.sources = sources;
        trees =
                sources.declaredTypes().stream()
                        .filter(it -> it.getNestingKind() == NestingKind.TOP_LEVEL)
                        .map(it -> Objects.requireNonNull(sources.declarationOf(it)))
                        .flatMap(it -> SourceIndex.subtreesOf(it).stream())
                        .toList();
        trees.forEach(tree -> usedBy(tree).ifPresent(it -> uses.put(it, tree)));
    }

    List<Tree> allTrees() {
        return trees;
    }

    List<Tree> usesOf(Element element) {
        return uses.get(element);
    }

    boolean isReassigned(Element variable) {
        return uses.get(variable).stream()
                .anyMatch(it ->
                        sources.parentOf(it) instanceof AssignmentTree assignment
                                && it.equals(assignment.getVariable()));
    }

    /// Returns the variable, record component, method or constructor that gives a tree its value.
    Optional<Element> usedBy(Tree tree) {
        Optional<Element> element =
                switch (tree) {
                    case IdentifierTree _, MemberSelectTree _ ->
                            sources.findElement(tree).filter(it -> it.getKind().isVariable());
                    case MethodInvocationTree _, NewClassTree _, MemberReferenceTree _ ->
                            sources.findElement(tree);
                    default -> Optional.empty();
                };
        return element.map(it -> componentReadBy(it).orElse(it));
    }

    private Optional<Element> componentReadBy(Element member) {
        boolean mayRead =
                member.getKind() == ElementKind.FIELD
                        || (member instanceof ExecutableElement method
                                && method.getParameters().isEmpty());
        return mayRead ? componentOf(SourceIndex.ownerOf(member), member) : Optional.empty();
    }

    /// Returns the component of a model's record that has the name of another element.
    private Optional<Element> componentOf(Element owner, Element namesake) {
        if (!(owner instanceof TypeElement type) || sources.declarationOf(type) == null) {
            return Optional.empty();
        }
        return type.getRecordComponents().stream()
                .filter(it -> it.getSimpleName().equals(namesake.getSimpleName()))
                .map(Element.class::cast)
                .findFirst();
    }

    /// Returns the expressions that may have the value of `origin`, which is among them.
    ///
    /// @param afterCall gives the expressions that have the value after a library call on it
    /// @param isFollowed selects the results of [#targetOf] whose uses are included
    Set<Tree> reachedFrom(
            Tree origin, Function<Tree, List<Tree>> afterCall, Predicate<Element> isFollowed) {
        var reached = new LinkedHashSet<Tree>();
        var pending = new ArrayDeque<>(List.of(origin));
        while (!pending.isEmpty()) {
            var tree = pending.remove();
            if (reached.add(tree)) {
                enclosingValueOf(tree).ifPresent(pending::add);
                targetOf(tree).filter(isFollowed).ifPresent(it -> pending.addAll(uses.get(it)));
                libraryCallOn(tree).map(afterCall).ifPresent(pending::addAll);
            }
        }
        return reached;
    }

    /// Returns the expression around this one that has its value. A lambda stands for its result.
    private Optional<Tree> enclosingValueOf(Tree tree) {
        var parent = sources.parentOf(tree);
        return switch (parent) {
            case ParenthesizedTree _,
                    TypeCastTree _,
                    ConditionalExpressionTree _,
                    LambdaExpressionTree _ ->
                    Optional.of(parent);
            case YieldTree _ -> Optional.of(sources.jumpTargetOf(parent));
            case CaseTree rule when tree.equals(rule.getBody()) ->
                    Optional.of(sources.parentOf(rule));
            case ReturnTree _ ->
                    Optional.of(bodyAround(tree)).filter(LambdaExpressionTree.class::isInstance);
            default -> Optional.empty();
        };
    }

    /// Returns the method around a tree, or the class for a part of an initializer.
    Tree methodAround(Tree tree) {
        var body = bodyAround(tree);
        return body instanceof LambdaExpressionTree ? methodAround(body) : body;
    }

    /// Returns the innermost lambda, method or class around a tree.
    private Tree bodyAround(Tree tree) {
        var parent = sources.parentOf(tree);
        boolean isBody =
                parent instanceof LambdaExpressionTree
                        || parent instanceof MethodTree
                        || parent instanceof ClassTree;
        return isBody ? parent : bodyAround(parent);
    }

    /// Returns the variable or record component that receives a value, or the method that returns
    /// it. A primitive one is omitted, because it keeps no object.
    Optional<Element> targetOf(Tree value) {
        var parent = sources.parentOf(value);
        Optional<Element> target =
                switch (parent) {
                    case VariableTree _ -> sources.findElement(parent);
                    case AssignmentTree it when value.equals(it.getExpression()) ->
                            usedBy(it.getVariable())
                                    .map(variable -> componentSetBy(variable).orElse(variable));
                    case ReturnTree _ when bodyAround(value) instanceof MethodTree method ->
                            sources.findElement(method);
                    default -> parameterOf(parent, argumentsOf(parent).indexOf(value));
                };
        return target.filter(it -> !typeOf(it).getKind().isPrimitive());
    }

    private static TypeMirror typeOf(Element target) {
        return target instanceof ExecutableElement method
                ? method.getReturnType()
                : target.asType();
    }

    private Optional<Element> parameterOf(Tree call, int index) {
        if (index < 0
                || !(sources.findElement(call).orElse(null) instanceof ExecutableElement callee)) {
            return Optional.empty();
        }
        var owner = SourceIndex.ownerOf(callee);
        if (owner.toString().equals(Copyable.class.getName()) && index == 1) {
            return usedBy(argumentsOf(call).getFirst());
        }
        if (sources.declarationOf(owner) == null) {
            return Optional.empty();
        }
        var parameters = callee.getParameters();
        Element parameter = parameters.get(Math.min(index, parameters.size() - 1));
        return Optional.of(
                isReassigned(parameter) ? parameter : componentSetBy(parameter).orElse(parameter));
    }

    /// Returns the component for a parameter of a record's canonical constructor.
    private Optional<Element> componentSetBy(Element variable) {
        return variable.getEnclosingElement() instanceof ExecutableElement constructor
                        && sources.elements().isCanonicalConstructor(constructor)
                ? componentOf(SourceIndex.ownerOf(constructor), variable)
                : Optional.empty();
    }

    /// Returns the call of a library that has a value as an argument or as its receiver.
    private Optional<Tree> libraryCallOn(Tree value) {
        var parent = sources.parentOf(value);
        var call = parent instanceof MemberSelectTree ? sources.parentOf(parent) : parent;
        boolean isReceiver =
                call instanceof MethodInvocationTree it && it.getMethodSelect().equals(parent);
        boolean isOperand = isReceiver || argumentsOf(call).contains(value);
        return Optional.of(call).filter(it -> isOperand && !libraryNameOf(it).isEmpty());
    }

    /// Returns a name such as `Map.get` or `TreeSet.<init>`, or "" unless a tree calls a library.
    String libraryNameOf(Tree tree) {
        return usedBy(tree)
                .filter(it ->
                        it instanceof ExecutableElement
                                && sources.isLibraryType(SourceIndex.ownerOf(it)))
                .map(it -> SourceIndex.ownerOf(it).getSimpleName() + "." + it.getSimpleName())
                .orElse("");
    }

    static List<Tree> argumentsOf(Tree tree) {
        return switch (tree) {
            case MethodInvocationTree call -> List.copyOf(call.getArguments());
            case NewClassTree call -> List.copyOf(call.getArguments());
            default -> List.of();
        };
    }
}
