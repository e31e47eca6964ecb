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
    private record Occurrence(SourceFile file, int startOffset, String name, Element element) {

        boolean covers(SourceFile otherFile, int offset) {
            return file.equals(otherFile)
                    && startOffset <= offset
                    && offset <= startOffset + name.length();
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
            List<SourceFile> files, SourceFile file, int offset, String newName) {
        if (!SourceVersion.isIdentifier(newName) || SourceVersion.isKeyword(newName)) {
            throw new LoadException("“%s” is not a valid Java identifier.".formatted(newName));
        }
        var occurrences = occurrencesAt(files, file, offset);
        if (occurrences.isEmpty()) {
            throw new LoadException(
                    "There is nothing to rename here. Select a name that this model declares.");
        }
        var renamedFiles =
                files.stream()
                        .map(sourceFile -> replaceOccurrences(sourceFile, occurrences, newName))
                        .toList();
        requireCompiles(files, renamedFiles);
        var firstOccurrence = occurrences.getFirst();
        int fileIndex = files.indexOf(firstOccurrence.file());
        if (occurrencesAt(renamedFiles, renamedFiles.get(fileIndex), firstOccurrence.startOffset())
                        .size()
                != occurrences.size()) {
            throw new LoadException(
                    "“%s” conflicts with another declaration. Choose a different name."
                            .formatted(newName));
        }
        return renamedFiles;
    }

    /// Throws a [LoadException] if `originalFiles` compile but `renamedFiles` do not.
    private static void requireCompiles(
            List<SourceFile> originalFiles, List<SourceFile> renamedFiles) {
        var compiler = ResolvedSources.newCompiler();
        var result = compiler.compile(renamedFiles);
        if (!result.succeeded() && compiler.compile(originalFiles).succeeded()) {
            var firstError = CompilerMessages.of(result.messages(), List.of()).errors().getFirst();
            throw new LoadException("The model would not compile: " + firstError.message());
        }
    }

    private static SourceFile replaceOccurrences(
            SourceFile file, List<Occurrence> occurrences, String newName) {
        var text = new StringBuilder(file.text());
        occurrences.stream()
                .filter(occurrence -> occurrence.file().equals(file))
                .sorted((firstOccurrence, secondOccurrence) ->
                        Integer.compare(
                                secondOccurrence.startOffset(), firstOccurrence.startOffset()))
                .forEach(occurrence ->
                        text.replace(
                                occurrence.startOffset(),
                                occurrence.startOffset() + occurrence.name().length(),
                                newName));
        return new SourceFile(file.name(), text.toString());
    }

    /// Returns all occurrences of the symbol at an offset, in source order. Returns none if
    /// the model does not declare that symbol.
    private static List<Occurrence> occurrencesAt(
            List<SourceFile> files, SourceFile file, int offset) {
        return ResolvedSources.withResolved(
                files,
                resolvedSources -> {
                    var allOccurrences = new ArrayList<Occurrence>();
                    resolvedSources
                            .syntaxTreesByFile()
                            .forEach((sourceFile, compilationUnit) ->
                                    new OccurrenceCollector(
                                                    resolvedSources,
                                                    sourceFile,
                                                    compilationUnit,
                                                    allOccurrences)
                                            .scan(new TreePath(compilationUnit), null));
                    var elementsToRename =
                            allOccurrences.stream()
                                    .filter(occurrence -> occurrence.covers(file, offset))
                                    .findFirst()
                                    .map(occurrence ->
                                            linkedElements(
                                                    resolvedSources,
                                                    occurrence.element(),
                                                    allOccurrences))
                                    .orElse(Set.of());
                    var seenPositions = new TreeSet<String>();
                    return allOccurrences.stream()
                            .filter(occurrence -> elementsToRename.contains(occurrence.element()))
                            .filter(occurrence ->
                                    seenPositions.add(
                                            occurrence.file().name()
                                                    + ":"
                                                    + occurrence.startOffset()))
                            .toList();
                });
    }

    /// Returns the elements that must be renamed together: the field, accessor and constructor
    /// parameter of a record component, or a method and its overrides. Returns none if one of
    /// them is declared outside the model.
    private static Set<Element> linkedElements(
            ResolvedSources resolvedSources, Element element, List<Occurrence> allOccurrences) {
        var enclosingElement = element.getEnclosingElement();
        var enclosingType =
                enclosingElement instanceof ExecutableElement
                        ? enclosingElement.getEnclosingElement()
                        : enclosingElement;
        if (enclosingType instanceof TypeElement type && type.getKind() == ElementKind.RECORD) {
            var componentElements = componentElements(resolvedSources, type, element);
            if (!componentElements.isEmpty()) {
                return componentElements;
            }
        }
        var linkedElements =
                element instanceof ExecutableElement method
                        ? methodsRelatedByOverride(resolvedSources, method, allOccurrences)
                        : Set.of(element);
        var isDeclaredInModel =
                linkedElements.stream()
                        .allMatch(linkedElement ->
                                resolvedSources.trees().getTree(linkedElement) != null
                                        || isDeclaredInMethod(linkedElement));
        return isDeclaredInModel ? Set.copyOf(linkedElements) : Set.of();
    }

    private static boolean isDeclaredInMethod(Element element) {
        return element.getEnclosingElement() instanceof ExecutableElement;
    }

    private static Set<Element> componentElements(
            ResolvedSources resolvedSources, TypeElement record, Element element) {
        var name = element.getSimpleName();
        var component =
                record.getRecordComponents().stream()
                        .filter(member -> member.getSimpleName().equals(name))
                        .findFirst();
        if (component.isEmpty()) {
            return Set.of();
        }
        var linkedElements = new HashSet<Element>();
        linkedElements.add(component.get());
        linkedElements.add(component.get().getAccessor());
        ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(member -> member.getSimpleName().equals(name))
                .forEach(linkedElements::add);
        ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(resolvedSources.task().getElements()::isCanonicalConstructor)
                .flatMap(member -> member.getParameters().stream())
                .filter(member -> member.getSimpleName().equals(name))
                .forEach(linkedElements::add);
        return linkedElements.contains(element) ? linkedElements : Set.of();
    }

    /// Returns the method and all methods that override it or that it overrides, transitively.
    private static Set<Element> methodsRelatedByOverride(
            ResolvedSources resolvedSources,
            ExecutableElement method,
            List<Occurrence> allOccurrences) {
        var elementUtils = resolvedSources.task().getElements();
        var relatedMethods = new HashSet<Element>(Set.of(method));
        var candidateMethods = new HashSet<ExecutableElement>();
        for (var occurrence : allOccurrences) {
            if (occurrence.element() instanceof ExecutableElement sameNameMethod
                    && sameNameMethod.getSimpleName().equals(method.getSimpleName())) {
                candidateMethods.add(sameNameMethod);
            }
        }
        if (method.getEnclosingElement() instanceof TypeElement type) {
            ElementFilter.methodsIn(elementUtils.getAllMembers(type)).stream()
                    .filter(candidate -> candidate.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidateMethods::add);
            resolvedSources.task().getTypes().directSupertypes(type.asType()).stream()
                    .map(resolvedSources.task().getTypes()::asElement)
                    .flatMap(candidate ->
                            ElementFilter.methodsIn(
                                    elementUtils.getAllMembers((TypeElement) candidate))
                                    .stream())
                    .filter(candidate -> candidate.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidateMethods::add);
        }
        boolean foundMoreMethods = true;
        while (foundMoreMethods) {
            foundMoreMethods =
                    candidateMethods.removeIf(candidate ->
                            relatedMethods.stream()
                                            .anyMatch(relatedMethod ->
                                                    eitherOverrides(
                                                            resolvedSources,
                                                            (ExecutableElement) relatedMethod,
                                                            candidate))
                                    && relatedMethods.add(candidate));
        }
        return relatedMethods;
    }

    private static boolean eitherOverrides(
            ResolvedSources resolvedSources,
            ExecutableElement firstMethod,
            ExecutableElement secondMethod) {
        var elementUtils = resolvedSources.task().getElements();
        return elementUtils.overrides(
                        firstMethod, secondMethod, (TypeElement) firstMethod.getEnclosingElement())
                || elementUtils.overrides(
                        secondMethod,
                        firstMethod,
                        (TypeElement) secondMethod.getEnclosingElement());
    }

    /// Collects the names in a file that the compiler has resolved.
    private static final class OccurrenceCollector
            extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final ResolvedSources resolvedSources;
        private final SourceFile file;
        private final CompilationUnitTree compilationUnit;
        private final List<Occurrence> occurrences;

        OccurrenceCollector(
                ResolvedSources resolvedSources,
                SourceFile file,
                CompilationUnitTree compilationUnit,
                List<Occurrence> occurrences) {
            this.resolvedSources = resolvedSources;
            this.file = file;
            this.compilationUnit = compilationUnit;
            this.occurrences = occurrences;
        }

        private int startOffsetOf(Tree tree) {
            return (int)
                    resolvedSources
                            .trees()
                            .getSourcePositions()
                            .getStartPosition(compilationUnit, tree);
        }

        private int endOffsetOf(@Nullable Tree tree) {
            return tree == null
                    ? -1
                    : (int)
                            resolvedSources
                                    .trees()
                                    .getSourcePositions()
                                    .getEndPosition(compilationUnit, tree);
        }

        /// Records an occurrence of a name. Ignores compiler-generated nodes, which are not in
        /// the source text.
        private void addOccurrence(int startOffset, String name, @Nullable Element element) {
            if (element != null && startOffset >= 0 && file.text().startsWith(name, startOffset)) {
                occurrences.add(new Occurrence(file, startOffset, name, element));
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
                    && matcher.end() <= endOffsetOf(tree)) {
                addOccurrence(matcher.start(), name, element);
            }
        }

        private @Nullable Element currentElement() {
            return resolvedSources.trees().getElement(getCurrentPath());
        }

        @Override
        public @Nullable Void visitIdentifier(IdentifierTree tree, @Nullable Void unused) {
            addOccurrence(startOffsetOf(tree), tree.getName().toString(), currentElement());
            return null;
        }

        @Override
        public @Nullable Void visitMemberSelect(MemberSelectTree tree, @Nullable Void unused) {
            var name = tree.getIdentifier().toString();
            addOccurrence(endOffsetOf(tree) - name.length(), name, currentElement());
            return super.visitMemberSelect(tree, null);
        }

        @Override
        public @Nullable Void visitMemberReference(
                MemberReferenceTree tree, @Nullable Void unused) {
            var name = tree.getName().toString();
            addOccurrence(endOffsetOf(tree) - name.length(), name, currentElement());
            return super.visitMemberReference(tree, null);
        }

        @Override
        public @Nullable Void visitVariable(VariableTree tree, @Nullable Void unused) {
            var element = currentElement();
            int searchStart = Math.max(startOffsetOf(tree), endOffsetOf(tree.getModifiers()));
            if (element == null || element.getKind() != ElementKind.ENUM_CONSTANT) {
                searchStart = Math.max(searchStart, endOffsetOf(tree.getType()));
            }
            addDeclaration(searchStart, tree, tree.getName().toString(), element);
            return super.visitVariable(tree, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
            var element = currentElement();
            var isConstructor = tree.getName().contentEquals("<init>");
            var namedElement =
                    isConstructor && element != null ? element.getEnclosingElement() : element;
            int searchStart = Math.max(startOffsetOf(tree), endOffsetOf(tree.getModifiers()));
            addDeclaration(
                    Math.max(searchStart, endOffsetOf(tree.getReturnType())),
                    tree,
                    namedElement == null ? "" : namedElement.getSimpleName().toString(),
                    namedElement);
            return super.visitMethod(tree, null);
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
            addDeclaration(
                    Math.max(startOffsetOf(tree), endOffsetOf(tree.getModifiers())),
                    tree,
                    tree.getSimpleName().toString(),
                    currentElement());
            return super.visitClass(tree, null);
        }
    }
}
