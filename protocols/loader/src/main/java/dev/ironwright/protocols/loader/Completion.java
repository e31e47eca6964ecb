package dev.ironwright.protocols.loader;

import com.sun.source.tree.ErroneousTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Scope;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/// A code completion proposal for the source editor.
///
/// @param name the text to insert, without parentheses
/// @param detail the type, preceded by the parameters for a method
/// @param doc the doc comment's first paragraph and parameter descriptions as plain text, or
///   an empty string
public record Completion(String name, String detail, Call call, String doc) {

    /// Creates a proposal without documentation.
    public Completion(String name, String detail, Call call) {
        this(name, detail, call, "");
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

    /// The names that javac invents when a class file has none.
    private static final Pattern SYNTHETIC_NAME = Pattern.compile("arg\\d+");

    private static final Pattern PACKAGE = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])");

    /// Returns the proposals at the caret: the members of the expression before a dot, or
    /// otherwise the names in scope.
    ///
    /// @param files all files of the model
    /// @param file the file being edited, one of `files`
    /// @param caret the offset of the end of the typed prefix
    public static List<Completion> at(List<SourceFile> files, SourceFile file, int caret) {
        var text = file.text();
        int start = caret;
        while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
            start--;
        }
        int end = caret;
        while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        var prefix = text.substring(start, caret).toLowerCase(Locale.ROOT);
        // Without a semicolon, javac would parse the next line as a variable name.
        var textAfterName = text.substring(end);
        var marker =
                CARET_MARKER + (textAfterName.lines().findFirst().orElse("").isBlank() ? ";" : "");
        var markedFile =
                new SourceFile(file.name(), text.substring(0, start) + marker + textAfterName);
        var markedSources =
                files.stream().map(each -> each.equals(file) ? markedFile : each).toList();
        return ResolvedSources.read(
                markedSources,
                resolvedSources -> new Finder(resolvedSources, prefix, markedFile).completions());
    }

    private static final class Finder {

        private final ResolvedSources resolvedSources;
        private final String prefix;
        private final SourceFile file;
        private final DocIndex docs;
        private final Map<String, Completion> proposals = new LinkedHashMap<>();

        Finder(ResolvedSources resolvedSources, String prefix, SourceFile file) {
            this.resolvedSources = resolvedSources;
            this.prefix = prefix;
            this.file = file;
            docs =
                    new DocIndex(
                            resolvedSources.units().values(),
                            DocTrees.instance(resolvedSources.task()));
        }

        List<Completion> completions() {
            var unit = resolvedSources.units().get(file);
            var markerPath =
                    unit == null ? null : new MarkerFinder().scan(new TreePath(unit), null);
            if (markerPath != null) {
                find(markerPath);
            }
            return proposals.values().stream().limit(MAX_PROPOSALS).toList();
        }

        private void find(TreePath markerPath) {
            var scope = resolvedSources.trees().getScope(markerPath);
            switch (markerPath.getLeaf()) {
                case MemberSelectTree select ->
                        members(new TreePath(markerPath, select.getExpression()), scope);
                case MemberReferenceTree reference ->
                        members(
                                new TreePath(markerPath, reference.getQualifierExpression()),
                                scope);
                default -> proposeNamesInScope(scope);
            }
        }

        private void members(TreePath owner, Scope scope) {
            var type = resolvedSources.trees().getTypeMirror(owner);
            var element = resolvedSources.trees().getElement(owner);
            var isType = element instanceof TypeElement;
            if (type instanceof ArrayType) {
                proposals.put("length", new Completion("length", "int", Call.NONE));
            } else if (declared(type) instanceof DeclaredType declaredType) {
                add(
                        members(declaredType, scope)
                                .filter(it ->
                                        isType
                                                ? it.getModifiers().contains(Modifier.STATIC)
                                                        || it instanceof TypeElement
                                                : !(it instanceof TypeElement)),
                        declaredType);
            }
        }

        private static @Nullable TypeMirror declared(@Nullable TypeMirror type) {
            return type instanceof TypeVariable variable
                    ? declared(variable.getUpperBound())
                    : type;
        }

        private Stream<? extends Element> members(DeclaredType type, Scope scope) {
            return resolvedSources
                    .task()
                    .getElements()
                    .getAllMembers((TypeElement) type.asElement())
                    .stream()
                    .filter(it -> resolvedSources.trees().isAccessible(scope, it, type))
                    .filter(it -> !isDeclaredByObject(it));
        }

        private static boolean isDeclaredByObject(Element member) {
            return member.getEnclosingElement() instanceof TypeElement owner
                    && owner.getQualifiedName().contentEquals("java.lang.Object");
        }

        /// Proposes the names in scope, from the innermost scope outwards: local variables,
        /// members of the enclosing classes, and types.
        private void proposeNamesInScope(Scope innermost) {
            TypeElement enclosingClass = null;
            for (var scope = innermost; scope != null; scope = scope.getEnclosingScope()) {
                var type = scope.getEnclosingClass();
                if (type != null && !type.equals(enclosingClass)) {
                    var declaredType = (DeclaredType) type.asType();
                    add(locals(scope), null);
                    add(members(declaredType, scope), declaredType);
                    enclosingClass = type;
                } else if (!prefix.isEmpty() || type != null) {
                    add(locals(scope), null);
                }
            }
        }

        private static Stream<? extends Element> locals(Scope scope) {
            var elements = new ArrayList<Element>();
            scope.getLocalElements().forEach(elements::add);
            return elements.stream();
        }

        private void add(Stream<? extends Element> elements, @Nullable DeclaredType receiver) {
            elements.filter(it -> it.getKind() != ElementKind.CONSTRUCTOR)
                    .filter(it -> it.getKind() != ElementKind.PACKAGE)
                    .filter(it -> !it.getSimpleName().toString().contains(CARET_MARKER))
                    .filter(it -> !it.getSimpleName().isEmpty())
                    .filter(it ->
                            it.getSimpleName()
                                    .toString()
                                    .toLowerCase(Locale.ROOT)
                                    .startsWith(prefix))
                    .sorted(Comparator.comparingInt(Finder::rank))
                    .forEach(it ->
                            proposals.computeIfAbsent(
                                    key(it, receiver), _ -> completion(it, receiver)));
        }

        /// Returns the key by which duplicate completion proposals are detected: the name,
        /// plus the parameter types for a method. Overloads therefore stay separate, and an
        /// overriding method has the same key as the overridden one.
        private String key(Element element, @Nullable DeclaredType receiver) {
            var name = element.getSimpleName().toString();
            return element instanceof ExecutableElement method
                    ? name
                            + signature(method, receiver).getParameterTypes().stream()
                                    .map(resolvedSources.task().getTypes()::erasure)
                                    .toList()
                    : name;
        }

        /// Returns the sort rank of a proposal: variables first, then methods, then types and
        /// the methods inherited from `Record`.
        private static int rank(Element element) {
            if (element.getEnclosingElement() instanceof TypeElement owner
                    && owner.getQualifiedName().contentEquals("java.lang.Record")) {
                return 2;
            }
            return element instanceof TypeElement
                    ? 2
                    : element instanceof ExecutableElement ? 1 : 0;
        }

        private Completion completion(Element element, @Nullable DeclaredType receiver) {
            var name = element.getSimpleName().toString();
            var entry =
                    docs.find(element)
                            .or(() ->
                                    LibraryDocs.find(
                                            element, resolvedSources.task().getElements()));
            var doc = entry.map(DocIndex.Entry::doc).orElse("");
            if (element instanceof TypeElement) {
                var kind = element.getKind().toString().toLowerCase(Locale.ROOT);
                return new Completion(name, kind, Call.NONE, doc);
            }
            if (!(element instanceof ExecutableElement method)) {
                return new Completion(name, displayName(element.asType()), Call.NONE, doc);
            }
            var names =
                    entry.map(DocIndex.Entry::parameters).orElseGet(() -> compiledNames(method));
            var signature = signature(method, receiver);
            var parameters = new StringJoiner(", ", "(", ") ");
            for (int i = 0; i < names.size(); i++) {
                var type = displayName(signature.getParameterTypes().get(i));
                if (method.isVarArgs() && i == names.size() - 1) {
                    type = type.replaceFirst("\\[]$", "...");
                }
                parameters.add((type + " " + names.get(i)).strip());
            }
            return new Completion(
                    name,
                    parameters + displayName(signature.getReturnType()),
                    names.isEmpty() ? Call.WITHOUT_ARGUMENTS : Call.WITH_ARGUMENTS,
                    doc);
        }

        /// Returns the parameter names known to javac, with an empty string for each unknown one.
        private static List<String> compiledNames(ExecutableElement method) {
            return method.getParameters().stream()
                    .map(it -> it.getSimpleName().toString())
                    .map(it -> SYNTHETIC_NAME.matcher(it).matches() ? "" : it)
                    .toList();
        }

        /// Returns the method's type, with the type arguments of `receiver` substituted.
        private ExecutableType signature(
                ExecutableElement method, @Nullable DeclaredType receiver) {
            if (receiver != null && !method.getModifiers().contains(Modifier.STATIC)) {
                var substituted = resolvedSources.task().getTypes().asMemberOf(receiver, method);
                if (substituted.getKind() == TypeKind.EXECUTABLE) {
                    return (ExecutableType) substituted;
                }
            }
            return (ExecutableType) method.asType();
        }

        private static String displayName(TypeMirror type) {
            return PACKAGE.matcher(type.toString()).replaceAll("");
        }
    }

    /// Finds the syntax node of the identifier being completed.
    private static final class MarkerFinder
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
        public @Nullable TreePath reduce(@Nullable TreePath one, @Nullable TreePath other) {
            return one == null ? other : one;
        }
    }
}
