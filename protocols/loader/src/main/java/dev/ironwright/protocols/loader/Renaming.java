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
        var changed =
                files.stream().map(each -> replaceOccurrences(each, occurrences, name)).toList();
        requireCompiles(files, changed);
        var first = occurrences.getFirst();
        int index = files.indexOf(first.file());
        if (occurrencesAt(changed, changed.get(index), first.start()).size()
                != occurrences.size()) {
            throw new LoadException(
                    "“%s” conflicts with another declaration. Choose a different name."
                            .formatted(name));
        }
        return changed;
    }

    /// Throws a [LoadException] if the sources compiled before the renaming, but not after it.
    private static void requireCompiles(List<SourceFile> before, List<SourceFile> after) {
        var compiler = ResolvedSources.compiler();
        var result = compiler.compile(after);
        if (!result.succeeded() && compiler.compile(before).succeeded()) {
            var first = CompilerMessages.of(result.messages()).errors().getFirst();
            throw new LoadException("The model would not compile: " + first.message());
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
                resolved -> {
                    var all = new ArrayList<Occurrence>();
                    resolved.units()
                            .forEach((each, unit) ->
                                    new OccurrenceCollector(resolved, each, unit, all)
                                            .scan(new TreePath(unit), null));
                    var targets =
                            all.stream()
                                    .filter(it -> it.covers(file, offset))
                                    .findFirst()
                                    .map(it -> linkedElements(resolved, it.element(), all))
                                    .orElse(Set.of());
                    var starts = new TreeSet<String>();
                    return all.stream()
                            .filter(it -> targets.contains(it.element()))
                            .filter(it -> starts.add(it.file().name() + ":" + it.start()))
                            .toList();
                });
    }

    /// Returns the elements that must be renamed together: the field, accessor and constructor
    /// parameter of a record component, or a method and its overrides. Returns none if one of
    /// them is declared outside the model.
    private static Set<Element> linkedElements(
            ResolvedSources resolved, Element element, List<Occurrence> all) {
        var owner = element.getEnclosingElement();
        var record = owner instanceof ExecutableElement ? owner.getEnclosingElement() : owner;
        if (record instanceof TypeElement type && type.getKind() == ElementKind.RECORD) {
            var component = componentElements(resolved, type, element);
            if (!component.isEmpty()) {
                return component;
            }
        }
        var linked =
                element instanceof ExecutableElement method
                        ? overrideFamily(resolved, method, all)
                        : Set.of(element);
        var isDeclaredInModel =
                linked.stream().allMatch(it -> resolved.trees().getTree(it) != null || isLocal(it));
        return isDeclaredInModel ? Set.copyOf(linked) : Set.of();
    }

    private static boolean isLocal(Element element) {
        return element.getEnclosingElement() instanceof ExecutableElement;
    }

    private static Set<Element> componentElements(
            ResolvedSources resolved, TypeElement record, Element element) {
        var name = element.getSimpleName();
        var component =
                record.getRecordComponents().stream()
                        .filter(it -> it.getSimpleName().equals(name))
                        .findFirst();
        if (component.isEmpty()) {
            return Set.of();
        }
        var linked = new HashSet<Element>();
        linked.add(component.get());
        linked.add(component.get().getAccessor());
        ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(linked::add);
        ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(resolved.task().getElements()::isCanonicalConstructor)
                .flatMap(it -> it.getParameters().stream())
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(linked::add);
        return linked.contains(element) ? linked : Set.of();
    }

    /// Returns the method and all methods that override it or that it overrides, transitively.
    private static Set<Element> overrideFamily(
            ResolvedSources resolved, ExecutableElement method, List<Occurrence> all) {
        var elements = resolved.task().getElements();
        var family = new HashSet<Element>(Set.of(method));
        var candidates = new HashSet<ExecutableElement>();
        for (var occurrence : all) {
            if (occurrence.element() instanceof ExecutableElement other
                    && other.getSimpleName().equals(method.getSimpleName())) {
                candidates.add(other);
            }
        }
        if (method.getEnclosingElement() instanceof TypeElement type) {
            ElementFilter.methodsIn(elements.getAllMembers(type)).stream()
                    .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidates::add);
            resolved.task().getTypes().directSupertypes(type.asType()).stream()
                    .map(resolved.task().getTypes()::asElement)
                    .flatMap(it ->
                            ElementFilter.methodsIn(elements.getAllMembers((TypeElement) it))
                                    .stream())
                    .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidates::add);
        }
        boolean grew = true;
        while (grew) {
            grew =
                    candidates.removeIf(it ->
                            family.stream()
                                            .anyMatch(known ->
                                                    eitherOverrides(
                                                            resolved,
                                                            (ExecutableElement) known,
                                                            it))
                                    && family.add(it));
        }
        return family;
    }

    private static boolean eitherOverrides(
            ResolvedSources resolved, ExecutableElement one, ExecutableElement other) {
        var elements = resolved.task().getElements();
        return elements.overrides(one, other, (TypeElement) one.getEnclosingElement())
                || elements.overrides(other, one, (TypeElement) other.getEnclosingElement());
    }

    /// Collects the names in a file that the compiler has resolved.
    private static final class OccurrenceCollector
            extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final ResolvedSources resolved;
        private final SourceFile file;
        private final CompilationUnitTree unit;
        private final List<Occurrence> results;

        OccurrenceCollector(
                ResolvedSources resolved,
                SourceFile file,
                CompilationUnitTree unit,
                List<Occurrence> results) {
            this.resolved = resolved;
            this.file = file;
            this.unit = unit;
            this.results = results;
        }

        private int start(Tree tree) {
            return (int) resolved.trees().getSourcePositions().getStartPosition(unit, tree);
        }

        private int end(@Nullable Tree tree) {
            return tree == null
                    ? -1
                    : (int) resolved.trees().getSourcePositions().getEndPosition(unit, tree);
        }

        /// Records an occurrence of a name. Ignores compiler-generated nodes, which are not in
        /// the source text.
        private void add(int start, String name, @Nullable Element element) {
            if (element != null && start >= 0 && file.text().startsWith(name, start)) {
                results.add(new Occurrence(file, start, name, element));
            }
        }

        /// Records the name of a declaration, which is its first occurrence as a whole word at
        /// or after the offset `from`.
        private void addDeclaration(int from, Tree tree, String name, @Nullable Element element) {
            var word = Pattern.compile("(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])");
            var matcher = word.matcher(file.text());
            if (!name.isEmpty() && from >= 0 && matcher.find(from) && matcher.end() <= end(tree)) {
                add(matcher.start(), name, element);
            }
        }

        private @Nullable Element element() {
            return resolved.trees().getElement(getCurrentPath());
        }

        @Override
        public @Nullable Void visitIdentifier(IdentifierTree tree, @Nullable Void none) {
            add(start(tree), tree.getName().toString(), element());
            return null;
        }

        @Override
        public @Nullable Void visitMemberSelect(MemberSelectTree tree, @Nullable Void none) {
            var name = tree.getIdentifier().toString();
            add(end(tree) - name.length(), name, element());
            return super.visitMemberSelect(tree, null);
        }

        @Override
        public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void none) {
            var name = tree.getName().toString();
            add(end(tree) - name.length(), name, element());
            return super.visitMemberReference(tree, null);
        }

        @Override
        public @Nullable Void visitVariable(VariableTree tree, @Nullable Void none) {
            var element = element();
            int from = Math.max(start(tree), end(tree.getModifiers()));
            if (element == null || element.getKind() != ElementKind.ENUM_CONSTANT) {
                from = Math.max(from, end(tree.getType()));
            }
            addDeclaration(from, tree, tree.getName().toString(), element);
            return super.visitVariable(tree, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Void none) {
            var element = element();
            var isConstructor = tree.getName().contentEquals("<init>");
            var named = isConstructor && element != null ? element.getEnclosingElement() : element;
            int from = Math.max(start(tree), end(tree.getModifiers()));
            addDeclaration(
                    Math.max(from, end(tree.getReturnType())),
                    tree,
                    named == null ? "" : named.getSimpleName().toString(),
                    named);
            return super.visitMethod(tree, null);
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void none) {
            addDeclaration(
                    Math.max(start(tree), end(tree.getModifiers())),
                    tree,
                    tree.getSimpleName().toString(),
                    element());
            return super.visitClass(tree, null);
        }
    }
}
