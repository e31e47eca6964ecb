package dev.ironwright.protocols.loader;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.util.ElementFilter;

/// An abstract method that a class has yet to implement. For internal use; this type is not
/// public API.
///
/// @param header the declaration without its body
/// @param requiredImports the qualified names of the header's types that are not in scope
public record MethodStub(Completion description, String header, List<String> requiredImports) {

    private static final Pattern QUALIFIED_NAME =
            Pattern.compile("\\p{javaJavaIdentifierPart}+(?:\\.\\p{javaJavaIdentifierPart}+)+");

    /// Returns the missing methods of the class whose body opens at an offset. Returns none if
    /// that brace opens a block of statements.
    ///
    /// @param file one of `files`
    public static List<MethodStub> missingIn(
            List<SourceFile> files, SourceFile file, int braceOffset) {
        return ResolvedSources.withResolved(
                files,
                sources -> {
                    var unit = Objects.requireNonNull(sources.syntaxTreesByFile().get(file));
                    var path = innermostNodeAt(sources, unit, braceOffset);
                    return path.getLeaf() instanceof ClassTree
                                    && sources.trees().getElement(path) instanceof TypeElement type
                            ? new StubWriter(sources, new ElementDescriber(sources), unit, type)
                                    .missingMethods()
                            : List.of();
                });
    }

    private static TreePath innermostNodeAt(
            ResolvedSources sources, CompilationUnitTree unit, int offset) {
        var positions = sources.trees().getSourcePositions();
        var enclosingNodes = new ArrayList<>(List.of(new TreePath(unit)));
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null
                        && positions.getStartPosition(unit, tree) <= offset
                        && offset < positions.getEndPosition(unit, tree)) {
                    enclosingNodes.add(new TreePath(getCurrentPath(), tree));
                }
                return super.scan(tree, null);
            }
        }.scan(new TreePath(unit), null);
        return enclosingNodes.getLast();
    }

    private record StubWriter(
            ResolvedSources sources,
            ElementDescriber describer,
            CompilationUnitTree unit,
            TypeElement type) {

        List<MethodStub> missingMethods() {
            var methods = ElementFilter.methodsIn(sources.task().getElements().getAllMembers(type));
            var missingMethods = new ArrayList<ExecutableElement>();
            for (var method : methods) {
                if (isAbstract(method)
                        && !type.equals(method.getEnclosingElement())
                        && methods.stream().noneMatch(other -> isImplementedBy(method, other))
                        && missingMethods.stream()
                                .noneMatch(other -> haveSameSignature(other, method))) {
                    missingMethods.add(method);
                }
            }
            return missingMethods.stream().map(this::toStub).toList();
        }

        private static boolean isAbstract(ExecutableElement method) {
            return method.getModifiers().contains(Modifier.ABSTRACT);
        }

        private boolean isImplementedBy(ExecutableElement method, ExecutableElement other) {
            boolean isAbstractAgain =
                    other.isDefault()
                            && sources.task().getElements().overrides(method, other, type);
            return !isAbstract(other) && !isAbstractAgain && haveSameSignature(other, method);
        }

        private boolean haveSameSignature(ExecutableElement first, ExecutableElement second) {
            return first.getSimpleName().contentEquals(second.getSimpleName())
                    && sources.task()
                            .getTypes()
                            .isSubsignature(signatureOf(first), signatureOf(second));
        }

        private ExecutableType signatureOf(ExecutableElement method) {
            return describer.signature(method, (DeclaredType) type.asType());
        }

        private MethodStub toStub(ExecutableElement method) {
            var signature = signatureOf(method);
            var typeParameters = new StringJoiner(", ", "<", "> ").setEmptyValue("");
            for (var variable : signature.getTypeVariables()) {
                var bound = variable.getUpperBound().toString();
                typeParameters.add(
                        variable + (bound.equals("java.lang.Object") ? "" : " extends " + bound));
            }
            var names = describer.parameterNames(method);
            var parameters = new StringJoiner(", ", "(", ")");
            for (int i = 0; i < names.size(); i++) {
                var name = names.get(i).isEmpty() ? "argument" + (i + 1) : names.get(i);
                parameters.add(signature.getParameterTypes().get(i) + " " + name);
            }
            var qualifiedHeader =
                    "public %s%s %s%s"
                            .formatted(
                                    typeParameters,
                                    signature.getReturnType(),
                                    method.getSimpleName(),
                                    parameters)
                            .replaceAll("@[\\w.]+ ", "");
            var imports = new TreeSet<String>();
            var header =
                    QUALIFIED_NAME
                            .matcher(qualifiedHeader)
                            .replaceAll(name ->
                                    Matcher.quoteReplacement(shorten(name.group(), imports)));
            return new MethodStub(
                    describer.toCompletion(method, (DeclaredType) type.asType()),
                    header,
                    List.copyOf(imports));
        }

        /// Returns the name to write for a type, and adds the import that the name requires.
        private String shorten(String qualifiedName, Set<String> imports) {
            var namedType = sources.task().getElements().getTypeElement(qualifiedName);
            if (namedType == null) {
                return qualifiedName;
            }
            var simpleName = namedType.getSimpleName().toString();
            var memberType = findMemberType(simpleName);
            if (memberType.isPresent()) {
                return memberType.get().equals(namedType) ? simpleName : qualifiedName;
            }
            if (isImported(qualifiedName)) {
                return simpleName;
            }
            if (namedType.getEnclosingElement() instanceof TypeElement outerType) {
                return shorten(outerType.getQualifiedName().toString(), imports) + "." + simpleName;
            }
            imports.add(qualifiedName);
            return simpleName;
        }

        /// Looks a name up among the member types of the class and of its enclosing classes.
        private Optional<TypeElement> findMemberType(String simpleName) {
            for (Element scope = type; scope != null; scope = scope.getEnclosingElement()) {
                if (scope instanceof TypeElement enclosingType) {
                    var match =
                            ElementFilter.typesIn(
                                            sources.task()
                                                    .getElements()
                                                    .getAllMembers(enclosingType))
                                    .stream()
                                    .filter(member ->
                                            member.getSimpleName().contentEquals(simpleName))
                                    .findFirst();
                    if (match.isPresent()) {
                        return match;
                    }
                }
            }
            return Optional.empty();
        }

        private boolean isImported(String qualifiedName) {
            var qualifier = qualifiedName.substring(0, Math.max(0, qualifiedName.lastIndexOf('.')));
            return qualifier.equals("java.lang")
                    || qualifier.equals(Objects.toString(unit.getPackageName(), ""))
                    || unit.getImports().stream()
                            .map(declaration -> declaration.getQualifiedIdentifier().toString())
                            .anyMatch(name ->
                                    name.equals(qualifiedName) || name.equals(qualifier + ".*"));
        }
    }
}
