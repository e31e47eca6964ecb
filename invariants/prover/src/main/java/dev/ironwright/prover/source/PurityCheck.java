package dev.ironwright.prover.source;

import com.google.common.reflect.TypeToken;
import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import dev.ironwright.prover.value.UnsupportedConstructException;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/// Checks that opaque code, and all of the model's code that it may call, changes only objects
/// that it has created. A library call that [PureMethods] does not know counts as a change.
final class PurityCheck {
    private final SourceIndex sources;
    private final ExternalCode externalCode;
    private final Set<Element> visited = new HashSet<>();
    private final Set<Element> scannedTypes = new HashSet<>();
    private final Set<Element> outputParameters = new HashSet<>();
    private final Set<Tree> inspectedTrees = new LinkedHashSet<>();

    PurityCheck(SourceIndex sources, ExternalCode externalCode) {
        this.sources = sources;
        this.externalCode = externalCode;
    }

    /// Checks a method or a constructor.
    ///
    /// @throws UnsupportedConstructException if it may have a side effect
    void check(ExecutableElement member) {
        try {
            if (externalCode.isExternal(SourceIndex.ownerOf(member))) {
                requireIsolatedSignature(member);
            }
            visit(member);
            var declaration = sources.declarationOf(member);
            if (declaration != null
                    && member.getParameters().stream().anyMatch(outputParameters::contains)) {
                throw rejection("changes an argument", declaration);
            }
            visitCallbacksIn(SourceIndex.ownerOf(member).asType());
            member.getParameters().forEach(it -> visitCallbacksIn(it.asType()));
        } catch (UnsupportedConstructException e) {
            scannedTypes.clear();
            outputParameters.clear();
            visited.clear(); // Another caller must fail too.
            throw e;
        }
    }

    private void visit(Element member) {
        if (!visited.add(member)) {
            return;
        }
        var declaration = sources.declarationOf(member);
        if (declaration != null) {
            SourceIndex.subtreesOf(declaration).forEach(this::inspect);
        }
        if (member.getKind() == ElementKind.CONSTRUCTOR) {
            visitType(SourceIndex.ownerOf(member));
        }
        if (member instanceof ExecutableElement method) {
            sources.methods().overridesOf(method).forEach(this::visit);
        }
    }

    /// Returns all parts of the code that the checked members may run.
    List<Tree> inspectedTrees() {
        return List.copyOf(inspectedTrees);
    }

    private void inspect(Tree tree) {
        inspectedTrees.add(tree);
        switch (tree) {
            case AssignmentTree it when !(sources.parentOf(it) instanceof AnnotationTree) ->
                    inspectWrite(it.getVariable());
            case CompoundAssignmentTree it -> inspectWrite(it.getVariable());
            case UnaryTree it when it.getKind().name().endsWith("CREMENT") ->
                    inspectWrite(it.getExpression());
            case MethodInvocationTree it ->
                    inspectCall(
                            it,
                            it.getMethodSelect() instanceof MemberSelectTree select
                                    ? select.getExpression()
                                    : null,
                            it.getArguments());
            case NewClassTree it -> inspectCall(it, null, it.getArguments());
            case MemberReferenceTree it -> inspectCall(it, it.getQualifierExpression(), List.of());
            case IdentifierTree _, MemberSelectTree _ ->
                    sources.findElement(tree)
                            .filter(it -> it.getKind().isField())
                            .ifPresent(field -> inspectRead(tree, field));
            default -> {}
        }
    }

    private void inspectRead(Tree read, Element field) {
        visit(field);
        if (externalCode.isExternal(SourceIndex.ownerOf(field))) {
            sources.locatedAt(read, () -> requireIsolated(field, true, field.asType()));
        }
    }

    private Element inspectExternalCall(
            Tree call, ExecutableElement method, List<? extends ExpressionTree> arguments) {
        return call instanceof MemberReferenceTree
                ? requireIsolatedSignature(method)
                : requireIsolated(
                        method,
                        arguments.stream().allMatch(this::isIsolated),
                        sources.typeOf(call));
    }

    private boolean isIsolated(ExpressionTree argument) {
        var type = sources.typeOf(argument);
        return externalCode.isIsolated(type) || (isFresh(argument) && externalCode.isFlat(type));
    }

    private Element requireIsolatedSignature(ExecutableElement method) {
        return requireIsolated(
                method,
                method.getParameters().stream()
                        .allMatch(it -> externalCode.isIsolated(it.asType())),
                method.getReturnType());
    }

    /// Returns a member of an unknown library, unless it could reach a collection of its caller.
    private Element requireIsolated(
            Element member, boolean hasIsolatedArguments, TypeMirror resultType) {
        var owner = SourceIndex.ownerOf(member);
        boolean hasIsolatedReceiver =
                member.getModifiers().contains(Modifier.STATIC)
                        || externalCode.isIsolated(owner.asType());
        if (!hasIsolatedArguments || !hasIsolatedReceiver || !externalCode.isData(resultType)) {
            throw externalRejection(owner.getSimpleName());
        }
        externalCode.noteUse(owner);
        return member;
    }

    private static UnsupportedConstructException externalRejection(CharSequence className) {
        return new UnsupportedConstructException(
                "opaque code that may have a side effect: it shares an object with "
                        + className
                        + ", whose source is not part of the model",
                ExternalCode.REMEDY);
    }

    private void inspectWrite(ExpressionTree target) {
        boolean isLocal =
                target instanceof ArrayAccessTree access
                        ? isFresh(access.getExpression())
                        : sources.findElement(target)
                                .filter(it ->
                                        !it.getKind().isField()
                                                || it.getModifiers().contains(Modifier.FINAL))
                                .isPresent();
        if (!isLocal) {
            throw rejection("assigns " + target, target);
        }
    }

    private void inspectCall(
            Tree call,
            @Nullable ExpressionTree receiver,
            List<? extends ExpressionTree> arguments) {
        if (!(sources.elementOf(call) instanceof ExecutableElement method)) {
            return;
        }
        visit(method);
        var owner = SourceIndex.ownerOf(method);
        if (sources.declarationOf(owner) != null) {
            return;
        }

        if (externalCode.isExternal(owner)) {
            sources.locatedAt(call, () -> inspectExternalCall(call, method, arguments));
        }

        boolean hasReceiver =
                method.getKind() == ElementKind.METHOD
                        && !method.getModifiers().contains(Modifier.STATIC);
        boolean keepsReceiver =
                !hasReceiver
                        || PureMethods.keepsReceiver(method)
                        || (receiver != null && isFresh(receiver));
        boolean keepsArguments =
                PureMethods.keepsArguments(method)
                        || (call instanceof MemberReferenceTree
                                ? method.getParameters().stream()
                                        .allMatch(it -> PureMethods.isImmutable(it.asType()))
                                : arguments.stream()
                                        .allMatch(it ->
                                                PureMethods.isImmutable(sources.typeOf(it))
                                                        || isFresh(it)));
        if (!keepsReceiver || !keepsArguments) {
            throw rejection(
                    "calls "
                            + owner.getSimpleName()
                            + "."
                            + method.getSimpleName()
                            + " with an object that it may not have created",
                    call);
        }
    }

    private void visitType(Element type) {
        if (type.getKind() == ElementKind.CLASS) {
            visit(type); // Its initializers run too.
        }
        visitCallbacksIn(type.asType());
    }

    /// Visits the methods that the JDK may call on a value of a type or on its parts, such as `toString`.
    private void visitCallbacksIn(TypeMirror mirror) {
        if (mirror instanceof DeclaredType declared) {
            declared.getTypeArguments().forEach(this::visitCallbacksIn);
        }
        var erasure = mirror.getKind().isPrimitive() ? void.class : sources.erasureOf(mirror);
        for (var type : sources.declaredTypes()) {
            if (erasure.isAssignableFrom(sources.classOf(type)) && scannedTypes.add(type)) {
                var names =
                        TypeToken.of(sources.classOf(type)).getTypes().rawTypes().stream()
                                .filter(it -> it.getName().startsWith("java."))
                                .flatMap(it -> Arrays.stream(it.getMethods()))
                                .map(Method::getName)
                                .toList();
                ElementFilter.methodsIn(sources.elements().getAllMembers(type)).stream()
                        .filter(it -> names.contains(it.getSimpleName().toString()))
                        .forEach(this::visitCallback);
                type.getRecordComponents().forEach(it -> visitCallbacksIn(it.asType()));
            }
        }
    }

    private void visitCallback(ExecutableElement method) {
        var owner = SourceIndex.ownerOf(method);
        if (sources.declarationOf(method) != null) {
            visit(method);
        } else if (externalCode.isExternal(owner)
                && !method.getModifiers().contains(Modifier.ABSTRACT)) {
            throw externalRejection(owner.getSimpleName());
        }
    }

    /// Returns true for an expression whose value was created by the enclosing method.
    private boolean isFresh(@Nullable ExpressionTree expression) {
        return switch (expression) {
            case NewClassTree _, NewArrayTree _ -> true;
            case MemberReferenceTree it -> it.getMode() == MemberReferenceTree.ReferenceMode.NEW;
            case MethodInvocationTree it -> PureMethods.returnsNewArray(sources.elementOf(it));
            case IdentifierTree it -> isFreshVariable(sources.elementOf(it));
            case null, default -> false;
        };
    }

    /// Returns true if every call passes an object that its caller, or an earlier one, has created.
    /// [#check] rejects such a call from translated code.
    private boolean isOutputParameter(Element parameter) {
        if (!(parameter.getEnclosingElement() instanceof ExecutableElement method)
                || !method.getParameters().contains(parameter)
                || method.getKind() != ElementKind.METHOD
                || method.isVarArgs()
                || !hasOnlyDirectCalls(method)
                || sources.usesOf(parameter).stream().anyMatch(PurityCheck::mayBeAssigned)) {
            return false;
        }
        int index = method.getParameters().indexOf(parameter);
        boolean isOutput =
                !outputParameters.add(parameter)
                        || sources.callsOf(method).stream()
                                .allMatch(it ->
                                        it instanceof MethodInvocationTree call
                                                && isFresh(call.getArguments().get(index)));
        if (!isOutput) {
            outputParameters.remove(parameter);
        }
        return isOutput;
    }

    /// A record's method that is not public implements no other method.
    private static boolean hasOnlyDirectCalls(ExecutableElement method) {
        return method.getModifiers().contains(Modifier.PRIVATE)
                || (SourceIndex.ownerOf(method).getKind() == ElementKind.RECORD
                        && !method.getModifiers().contains(Modifier.PUBLIC));
    }

    private boolean isFreshVariable(Element variable) {
        if (variable.getKind() == ElementKind.PARAMETER) {
            return isOutputParameter(variable);
        }
        return variable.getKind() == ElementKind.LOCAL_VARIABLE
                && sources.declarationOf(variable) instanceof VariableTree declaration
                && isFresh(declaration.getInitializer())
                && sources.usesOf(variable).stream().noneMatch(PurityCheck::mayBeAssigned);
    }

    private static boolean mayBeAssigned(TreePath use) {
        var parent = use.getParentPath().getLeaf();
        return parent instanceof ParenthesizedTree
                || (parent instanceof AssignmentTree assignment
                        && assignment.getVariable().equals(use.getLeaf()));
    }

    private UnsupportedConstructException rejection(String effect, Tree tree) {
        return sources.locate(
                new UnsupportedConstructException(
                        "opaque code that may have a side effect: it " + effect,
                        "Change an object only through a local variable that is initialized with"
                                + " new, and not through a view or an element of it."),
                tree);
    }
}
