package dev.ironwright.protocols.loader;

import com.sun.source.tree.ErroneousTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Scope;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import dev.ironwright.protocols.Values;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

/// A code completion proposal for the source editor.
///
/// @param name the text to insert, without parentheses
/// @param detail the type, preceded by the parameters for a method
/// @param doc the doc comment's first paragraph and parameter descriptions as plain text, or
///   an empty string
/// @param requiredImport the qualified name of a type that must be imported first, the text
///   of a static import after the word `import`, or an empty string
public record Completion(String name, String detail, Call call, String doc, String requiredImport) {

    /// Creates a proposal that needs no import.
    public Completion(String name, String detail, Call call, String doc) {
        this(name, detail, call, doc, "");
    }

    /// Creates a proposal without documentation.
    public Completion(String name, String detail, Call call) {
        this(name, detail, call, "");
    }

    /// Returns the name without any enclosing classes.
    public String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /// Whether a proposal is a method, and if so whether it takes arguments.
    public enum Call {
        /// Not a method.
        NONE,
        WITHOUT_ARGUMENTS,
        WITH_ARGUMENTS
    }

    private static final String CARET_MARKER = "completed__";
    private static final int MAX_PROPOSALS = 200;
    private static final Set<String> RECORD_METHOD_NAMES = Set.of("equals", "hashCode", "toString");

    /// Returns the proposals at the caret: the members of the expression before a dot, or
    /// otherwise the names in scope. For a capitalized prefix, types that are not imported yet
    /// follow, and for any other the methods of [Values].
    ///
    /// @param files all files of the model
    /// @param file the file being edited, one of `files`
    /// @param caretOffset the offset of the end of the typed prefix
    public static List<Completion> at(List<SourceFile> files, SourceFile file, int caretOffset) {
        var text = file.text();
        int wordStart = caretOffset;
        while (wordStart > 0 && Character.isJavaIdentifierPart(text.charAt(wordStart - 1))) {
            wordStart--;
        }
        int wordEnd = caretOffset;
        while (wordEnd < text.length() && Character.isJavaIdentifierPart(text.charAt(wordEnd))) {
            wordEnd++;
        }
        var typedPrefix = text.substring(wordStart, caretOffset);
        // Without a semicolon, javac would parse the next line as a variable name.
        var textAfterName = text.substring(wordEnd);
        var caretMarker =
                CARET_MARKER + (textAfterName.lines().findFirst().orElse("").isBlank() ? ";" : "");
        var markedFile =
                new SourceFile(
                        file.name(), text.substring(0, wordStart) + caretMarker + textAfterName);
        var markedSources =
                files.stream()
                        .map(sourceFile -> sourceFile.equals(file) ? markedFile : sourceFile)
                        .toList();
        return ResolvedSources.withResolved(
                markedSources,
                resolvedSources ->
                        new ProposalCollector(resolvedSources, typedPrefix, markedFile)
                                .collectCompletions());
    }

    private static final class ProposalCollector {

        private final ResolvedSources resolvedSources;
        private final String typedPrefix;
        private final SourceFile file;
        private final ElementDescriber describer;
        private final Map<String, Completion> proposals = new LinkedHashMap<>();

        ProposalCollector(ResolvedSources resolvedSources, String typedPrefix, SourceFile file) {
            this.resolvedSources = resolvedSources;
            this.typedPrefix = typedPrefix;
            this.file = file;
            describer = new ElementDescriber(resolvedSources);
        }

        List<Completion> collectCompletions() {
            var compilationUnit = resolvedSources.syntaxTreesByFile().get(file);
            var markerPath =
                    compilationUnit == null
                            ? null
                            : new CaretMarkerFinder().scan(new TreePath(compilationUnit), null);
            if (markerPath != null) {
                proposeAtMarker(markerPath);
            }
            return proposals.values().stream().limit(MAX_PROPOSALS).toList();
        }

        private void proposeAtMarker(TreePath markerPath) {
            var scope = resolvedSources.trees().getScope(markerPath);
            switch (markerPath.getLeaf()) {
                case MemberSelectTree memberSelect ->
                        proposeMembers(
                                new TreePath(markerPath, memberSelect.getExpression()), scope);
                case MemberReferenceTree reference ->
                        proposeMethodReferences(
                                new TreePath(markerPath, reference.getQualifierExpression()),
                                scope);
                default -> {
                    proposeNamesInScope(scope);
                    if (!typedPrefix.isEmpty() && Character.isUpperCase(typedPrefix.charAt(0))) {
                        proposeImports(scope);
                    } else {
                        proposeValuesMethods();
                    }
                }
            }
        }

        /// Proposes the types that an import would bring into scope without hiding another name.
        private void proposeImports(Scope scope) {
            var namesInScope = Set.copyOf(proposals.keySet());
            new ImportableTypes(resolvedSources)
                    .startingWith(typedPrefix, scope)
                    .filter(type -> !namesInScope.contains(type.getSimpleName().toString()))
                    .limit(MAX_PROPOSALS)
                    .forEach(type -> proposals.put(type.toString(), toProposal(type)));
        }

        /// Java cannot import from the unnamed package, so its member types are qualified.
        private Completion toProposal(TypeElement type) {
            var qualifiedName = type.getQualifiedName().toString();
            if (resolvedSources.task().getElements().getPackageOf(type).isUnnamed()) {
                var described = describer.toCompletion(type, null);
                return new Completion(
                        qualifiedName, described.detail(), Call.NONE, described.doc());
            }
            return new Completion(
                    type.getSimpleName().toString(),
                    String.valueOf(type.getEnclosingElement()),
                    Call.NONE,
                    "Imports " + qualifiedName + ".",
                    qualifiedName);
        }

        /// Proposes the methods of [Values] that no method in scope would hide.
        private void proposeValuesMethods() {
            var methodsInScope =
                    proposals.values().stream()
                            .filter(proposal -> proposal.call() != Call.NONE)
                            .map(Completion::name)
                            .collect(Collectors.toSet());
            var values =
                    resolvedSources.task().getElements().getTypeElement(Values.class.getName());
            var staticImport = "static " + Values.class.getName() + ".*";
            for (var method : ElementFilter.methodsIn(values.getEnclosedElements())) {
                var name = method.getSimpleName().toString();
                if (method.getModifiers().contains(Modifier.PUBLIC)
                        && name.regionMatches(true, 0, typedPrefix, 0, typedPrefix.length())
                        && !methodsInScope.contains(name)) {
                    var proposal = describer.toCompletion(method, null);
                    proposals.put(
                            proposalKey(method, null),
                            new Completion(
                                    name,
                                    proposal.detail(),
                                    proposal.call(),
                                    proposal.doc(),
                                    staticImport));
                }
            }
        }

        private void proposeMembers(TreePath receiverPath, Scope scope) {
            var type = resolvedSources.trees().getTypeMirror(receiverPath);
            var element = resolvedSources.trees().getElement(receiverPath);
            var isType = element instanceof TypeElement;
            if (type instanceof ArrayType) {
                proposals.put("length", new Completion("length", "int", Call.NONE));
            } else if (upperBoundOf(type) instanceof DeclaredType declaredType) {
                addProposals(
                        accessibleMembers(declaredType, scope)
                                .filter(member ->
                                        isType
                                                ? member.getModifiers().contains(Modifier.STATIC)
                                                        || member instanceof TypeElement
                                                : !(member instanceof TypeElement)),
                        declaredType);
            }
        }

        /// Proposes the methods after `::`, which are inserted without parentheses.
        private void proposeMethodReferences(TreePath qualifierPath, Scope scope) {
            var type = resolvedSources.trees().getTypeMirror(qualifierPath);
            if (upperBoundOf(type) instanceof DeclaredType declaredType) {
                var accessors =
                        ((TypeElement) declaredType.asElement())
                                .getRecordComponents().stream()
                                        .map(RecordComponentElement::getAccessor);
                addProposals(accessors, declaredType);
                addProposals(
                        accessibleMembers(declaredType, scope)
                                .filter(ExecutableElement.class::isInstance),
                        declaredType);
                proposals.replaceAll((_, method) ->
                        new Completion(method.name(), method.detail(), Call.NONE, method.doc()));
            }
        }

        private static @Nullable TypeMirror upperBoundOf(@Nullable TypeMirror type) {
            return type instanceof TypeVariable variable
                    ? upperBoundOf(variable.getUpperBound())
                    : type;
        }

        private Stream<? extends Element> accessibleMembers(DeclaredType type, Scope scope) {
            return resolvedSources
                    .task()
                    .getElements()
                    .getAllMembers((TypeElement) type.asElement())
                    .stream()
                    .filter(member -> resolvedSources.trees().isAccessible(scope, member, type))
                    .filter(member -> !isDeclaredByObject(member));
        }

        private static boolean isDeclaredByObject(Element member) {
            return member.getEnclosingElement() instanceof TypeElement declaringType
                    && declaringType.getQualifiedName().contentEquals("java.lang.Object");
        }

        /// Proposes the names in scope, from the innermost scope outwards: local variables,
        /// members of the enclosing classes, and types.
        private void proposeNamesInScope(Scope innermostScope) {
            TypeElement enclosingClass = null;
            for (var scope = innermostScope; scope != null; scope = scope.getEnclosingScope()) {
                var type = scope.getEnclosingClass();
                if (type != null && !type.equals(enclosingClass)) {
                    var declaredType = (DeclaredType) type.asType();
                    addProposals(localElements(scope), null);
                    addProposals(accessibleMembers(declaredType, scope), declaredType);
                    enclosingClass = type;
                } else if (!typedPrefix.isEmpty() || type != null) {
                    addProposals(localElements(scope), null);
                }
            }
        }

        private static Stream<? extends Element> localElements(Scope scope) {
            var elements = new ArrayList<Element>();
            scope.getLocalElements().forEach(elements::add);
            return elements.stream();
        }

        private void addProposals(
                Stream<? extends Element> elements, @Nullable DeclaredType receiverType) {
            elements.filter(candidate -> candidate.getKind() != ElementKind.CONSTRUCTOR)
                    .filter(candidate -> candidate.getKind() != ElementKind.PACKAGE)
                    .filter(candidate ->
                            !candidate.getSimpleName().toString().contains(CARET_MARKER))
                    .filter(candidate -> !candidate.getSimpleName().isEmpty())
                    .filter(candidate ->
                            candidate
                                    .getSimpleName()
                                    .toString()
                                    .toLowerCase(Locale.ROOT)
                                    .startsWith(typedPrefix.toLowerCase(Locale.ROOT)))
                    .sorted(Comparator.comparingInt(ProposalCollector::sortRank))
                    .forEach(candidate ->
                            proposals.computeIfAbsent(
                                    proposalKey(candidate, receiverType),
                                    _ -> describer.toCompletion(candidate, receiverType)));
        }

        /// Returns the key by which duplicate completion proposals are detected: the name,
        /// plus the parameter types for a method. Overloads have different keys, whereas a
        /// method and its override have the same key.
        private String proposalKey(Element element, @Nullable DeclaredType receiverType) {
            var name = element.getSimpleName().toString();
            return element instanceof ExecutableElement method
                    ? name
                            + describer.signature(method, receiverType).getParameterTypes().stream()
                                    .map(resolvedSources.task().getTypes()::erasure)
                                    .toList()
                    : name;
        }

        /// Returns the sort rank of a proposal: variables first, then methods, then types and
        /// the methods that every record has.
        private static int sortRank(Element element) {
            if (RECORD_METHOD_NAMES.contains(element.getSimpleName().toString())) {
                return 2;
            }
            return element instanceof TypeElement
                    ? 2
                    : element instanceof ExecutableElement ? 1 : 0;
        }
    }

    /// Finds the syntax node of the identifier being completed.
    private static final class CaretMarkerFinder
            extends TreePathScanner<@Nullable TreePath, @Nullable Void> {

        @Override
        public @Nullable TreePath visitIdentifier(IdentifierTree tree, @Nullable Void unused) {
            return tree.getName().contentEquals(CARET_MARKER) ? getCurrentPath() : null;
        }

        @Override
        public @Nullable TreePath visitMemberSelect(MemberSelectTree tree, @Nullable Void unused) {
            return tree.getIdentifier().contentEquals(CARET_MARKER)
                    ? getCurrentPath()
                    : super.visitMemberSelect(tree, null);
        }

        @Override
        public @Nullable TreePath visitMemberReference(
                MemberReferenceTree tree, @Nullable Void unused) {
            return tree.getName().contentEquals(CARET_MARKER)
                    ? getCurrentPath()
                    : super.visitMemberReference(tree, null);
        }

        @Override
        public @Nullable TreePath visitErroneous(ErroneousTree tree, @Nullable Void unused) {
            return scan((Iterable<? extends Tree>) tree.getErrorTrees(), null);
        }

        @Override
        public @Nullable TreePath reduce(
                @Nullable TreePath firstPath, @Nullable TreePath secondPath) {
            return firstPath == null ? secondPath : firstPath;
        }
    }
}
