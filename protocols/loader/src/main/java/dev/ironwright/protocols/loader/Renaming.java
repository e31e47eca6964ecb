package dev.ironwright.protocols.loader;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/// Renames a type, field, method or variable throughout a model's source files.
public final class Renaming {

    /// An occurrence of an identifier in a file, and the element that it resolves to.
    private record Occurrence(SourceFile file, int start, String name, Element element) {

        boolean covers(SourceFile otherFile, int offset) {
            return file.equals(otherFile) && start <= offset && offset <= start + name.length();
        }
    }

    private Renaming() {}

    /// Returns the identifier at an offset, or "" if the model does not declare it.
    public static String nameAt(List<SourceFile> files, SourceFile file, int offset) {
        return occurrencesAt(files, file, offset).stream()
                .findFirst()
                .map(Occurrence::name)
                .orElse("");
    }

    /// Returns the files, in the same order, with the symbol at the offset `offset` renamed.
    ///
    /// @throws LoadException if the new name is invalid or conflicts with another
    public static List<SourceFile> rename(
            List<SourceFile> files, SourceFile file, int offset, String name) {
        if (!SourceVersion.isIdentifier(name) || SourceVersion.isKeyword(name)) {
            throw new LoadException("“%s” is not a valid Java identifier.".formatted(name));
        }
        var occurrences = occurrencesAt(files, file, offset);
        if (occurrences.isEmpty()) {
            throw new LoadException(
                    "There is nothing to rename here. Select a name that this model declares.");
        }
        var renamedFiles =
                files.stream().map(each -> replaceOccurrences(each, occurrences, name)).toList();
        requireCompiles(files, renamedFiles);
        var firstOccurrence = occurrences.getFirst();
        int index = files.indexOf(firstOccurrence.file());
        if (occurrencesAt(renamedFiles, renamedFiles.get(index), firstOccurrence.start()).size()
                != occurrences.size()) {
            throw new LoadException(
                    "“%s” conflicts with another declaration. Choose a different name."
                            .formatted(name));
        }
        return renamedFiles;
    }

    /// Throws a [LoadException] if the sources compiled before the renaming, but not after it.
    private static void requireCompiles(List<SourceFile> before, List<SourceFile> after) {
        var compiler = ResolvedSources.compiler();
        var result = compiler.compile(after);
        if (!result.succeeded() && compiler.compile(before).succeeded()) {
            var firstError = CompilerMessages.of(result.messages()).errors().getFirst();
            throw new LoadException("The model would not compile: " + firstError.message());
        }
    }

    private static SourceFile replaceOccurrences(
            SourceFile file, List<Occurrence> occurrences, String name) {
        var text = new StringBuilder(file.text());
        occurrences.stream()
                .filter(it -> it.file().equals(file))
                .sorted((one, other) -> Integer.compare(other.start(), one.start()))
                .forEach(it -> text.replace(it.start(), it.start() + it.name().length(), name));
        return new SourceFile(file.name(), text.toString());
    }

    /// Returns all occurrences of the symbol at an offset, in source order. Returns none if
    /// the model does not declare that symbol.
    private static List<Occurrence> occurrencesAt(
            List<SourceFile> files, SourceFile file, int offset) {
        return ResolvedSources.read(
                files,
                resolvedSources -> {
                    var allOccurrences = new ArrayList<Occurrence>();
                    resolvedSources
                            .units()
                            .forEach((each, unit) ->
                                    new OccurrenceCollector(
                                                    resolvedSources, each, unit, allOccurrences)
                                            .scan(new TreePath(unit), null));
                    var targets =
                            allOccurrences.stream()
                                    .filter(it -> it.covers(file, offset))
                                    .findFirst()
                                    .map(it ->
                                            linkedElements(
                                                    resolvedSources, it.element(), allOccurrences))
                                    .orElse(Set.of());
                    var starts = new TreeSet<String>();
                    return allOccurrences.stream()
                            .filter(it -> targets.contains(it.element()))
                            .filter(it -> starts.add(it.file().name() + ":" + it.start()))
                            .toList();
                });
    }

    /// Returns the elements that must be renamed together: the field, accessor and constructor
    /// parameter of a record component, or a method and its overrides. Returns none if one of
    /// them is declared outside the model.
    private static Set<Element> linkedElements(
            ResolvedSources resolvedSources, Element element, List<Occurrence> allOccurrences) {
        var owner = element.getEnclosingElement();
        var record = owner instanceof ExecutableElement ? owner.getEnclosingElement() : owner;
        if (record instanceof TypeElement type && type.getKind() == ElementKind.RECORD) {
            var component = componentElements(resolvedSources, type, element);
            if (!component.isEmpty()) {
                return component;
            }
        }
        var linkedElements =
                element instanceof ExecutableElement method
                        ? overrideFamily(resolvedSources, method, allOccurrences)
                        : Set.of(element);
        var isDeclaredInModel =
                linkedElements.stream()
                        .allMatch(it -> resolvedSources.trees().getTree(it) != null || isLocal(it));
        return isDeclaredInModel ? Set.copyOf(linkedElements) : Set.of();
    }

    private static boolean isLocal(Element element) {
        return element.getEnclosingElement() instanceof ExecutableElement;
    }

    private static Set<Element> componentElements(
            ResolvedSources resolvedSources, TypeElement record, Element element) {
        var name = element.getSimpleName();
        var component =
                record.getRecordComponents().stream()
                        .filter(it -> it.getSimpleName().equals(name))
                        .findFirst();
        if (component.isEmpty()) {
            return Set.of();
        }
        var linkedElements = new HashSet<Element>();
        linkedElements.add(component.get());
        linkedElements.add(component.get().getAccessor());
        ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(linkedElements::add);
        ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(resolvedSources.task().getElements()::isCanonicalConstructor)
                .flatMap(it -> it.getParameters().stream())
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(linkedElements::add);
        return linkedElements.contains(element) ? linkedElements : Set.of();
    }

    /// Returns the method and all methods that override it or that it overrides, transitively.
    private static Set<Element> overrideFamily(
            ResolvedSources resolvedSources,
            ExecutableElement method,
            List<Occurrence> allOccurrences) {
        var elements = resolvedSources.task().getElements();
        var family = new HashSet<Element>(Set.of(method));
        var candidates = new HashSet<ExecutableElement>();
        for (var occurrence : allOccurrences) {
            if (occurrence.element() instanceof ExecutableElement other
                    && other.getSimpleName().equals(method.getSimpleName())) {
                candidates.add(other);
            }
        }
        if (method.getEnclosingElement() instanceof TypeElement type) {
            ElementFilter.methodsIn(elements.getAllMembers(type)).stream()
                    .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidates::add);
            resolvedSources.task().getTypes().directSupertypes(type.asType()).stream()
                    .map(resolvedSources.task().getTypes()::asElement)
                    .flatMap(it ->
                            ElementFilter.methodsIn(elements.getAllMembers((TypeElement) it))
                                    .stream())
                    .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidates::add);
        }
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown =
                    candidates.removeIf(it ->
                            family.stream()
                                            .anyMatch(known ->
                                                    eitherOverrides(
                                                            resolvedSources,
                                                            (ExecutableElement) known,
                                                            it))
                                    && family.add(it));
        }
        return family;
    }

    private static boolean eitherOverrides(
            ResolvedSources resolvedSources, ExecutableElement one, ExecutableElement other) {
        var elements = resolvedSources.task().getElements();
        return elements.overrides(one, other, (TypeElement) one.getEnclosingElement())
                || elements.overrides(other, one, (TypeElement) other.getEnclosingElement());
    }

    /// Collects the names in a file that the compiler has resolved.
    private static final class OccurrenceCollector
            extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final ResolvedSources resolvedSources;
        private final SourceFile file;
        private final CompilationUnitTree unit;
        private final List<Occurrence> results;

        OccurrenceCollector(
                ResolvedSources resolvedSources,
                SourceFile file,
                CompilationUnitTree unit,
                List<Occurrence> results) {
            this.resolvedSources = resolvedSources;
            this.file = file;
            this.unit = unit;
            this.results = results;
        }

        private int start(Tree tree) {
            return (int) resolvedSources.trees().getSourcePositions().getStartPosition(unit, tree);
        }

        private int end(@Nullable Tree tree) {
            return tree == null
                    ? -1
                    : (int) resolvedSources.trees().getSourcePositions().getEndPosition(unit, tree);
        }

        /// Records an occurrence of a name. Ignores compiler-generated nodes, which are not in
        /// the source text.
        private void add(int start, String name, @Nullable Element element) {
            if (element != null && start >= 0 && file.text().startsWith(name, start)) {
                results.add(new Occurrence(file, start, name, element));
            }
        }

        /// Records where a declaration's name appears in the source text. That is the first
        /// whole-word match at or after the offset `searchStart`.
        private void addDeclaration(
                int searchStart, Tree tree, String name, @Nullable Element element) {
            var wholeWordPattern =
                    Pattern.compile("(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])");
            var matcher = wholeWordPattern.matcher(file.text());
            if (!name.isEmpty()
                    && searchStart >= 0
                    && matcher.find(searchStart)
                    && matcher.end() <= end(tree)) {
                add(matcher.start(), name, element);
            }
        }

        private @Nullable Element element() {
            return resolvedSources.trees().getElement(getCurrentPath());
        }

        @Override
        public @Nullable Void visitIdentifier(IdentifierTree tree, @Nullable Void unused) {
            add(start(tree), tree.getName().toString(), element());
            return null;
        }

        @Override
        public @Nullable Void visitMemberSelect(MemberSelectTree tree, @Nullable Void unused) {
            var name = tree.getIdentifier().toString();
            add(end(tree) - name.length(), name, element());
            return super.visitMemberSelect(tree, null);
        }

        @Override
        public @Nullable Void visitMemberReference(
                MemberReferenceTree tree, @Nullable Void unused) {
            var name = tree.getName().toString();
            add(end(tree) - name.length(), name, element());
            return super.visitMemberReference(tree, null);
        }

        @Override
        public @Nullable Void visitVariable(VariableTree tree, @Nullable Void unused) {
            var element = element();
            int searchStart = Math.max(start(tree), end(tree.getModifiers()));
            if (element == null || element.getKind() != ElementKind.ENUM_CONSTANT) {
                searchStart = Math.max(searchStart, end(tree.getType()));
            }
            addDeclaration(searchStart, tree, tree.getName().toString(), element);
            return super.visitVariable(tree, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
            var element = element();
            var isConstructor = tree.getName().contentEquals("<init>");
            var namedElement =
                    isConstructor && element != null ? element.getEnclosingElement() : element;
            int searchStart = Math.max(start(tree), end(tree.getModifiers()));
            addDeclaration(
                    Math.max(searchStart, end(tree.getReturnType())),
                    tree,
                    namedElement == null ? "" : namedElement.getSimpleName().toString(),
                    namedElement);
            return super.visitMethod(tree, null);
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
            addDeclaration(
                    Math.max(start(tree), end(tree.getModifiers())),
                    tree,
                    tree.getSimpleName().toString(),
                    element());
            return super.visitClass(tree, null);
        }
    }
}
