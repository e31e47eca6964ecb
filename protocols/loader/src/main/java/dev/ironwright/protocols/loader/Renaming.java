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

        boolean covers(SourceFile there, int place) {
            return file.equals(there) && start <= place && place <= start + name.length();
        }
    }

    private Renaming() {}

    /// Returns the identifier at an offset, or "" if the model does not declare it.
    public static String nameAt(List<SourceFile> files, SourceFile file, int place) {
        return found(files, file, place).stream().findFirst().map(Occurrence::name).orElse("");
    }

    /// Returns the files, in the same order, with the symbol at the offset `place` renamed.
    ///
    /// @throws LoadException if the new name is invalid or conflicts with another
    public static List<SourceFile> rename(
            List<SourceFile> files, SourceFile file, int place, String name) {
        if (!SourceVersion.isIdentifier(name) || SourceVersion.isKeyword(name)) {
            throw new LoadException("“%s” is not a valid Java identifier.".formatted(name));
        }
        var found = found(files, file, place);
        if (found.isEmpty()) {
            throw new LoadException(
                    "There is nothing to rename here. Select a name that this model declares.");
        }
        var changed = files.stream().map(each -> replaced(each, found, name)).toList();
        check(files, changed);
        var first = found.getFirst();
        int index = files.indexOf(first.file());
        if (found(changed, changed.get(index), first.start()).size() != found.size()) {
            throw new LoadException(
                    "“%s” conflicts with another declaration. Choose a different name."
                            .formatted(name));
        }
        return changed;
    }

    /// What compiled must compile with the other name.
    private static void check(List<SourceFile> before, List<SourceFile> after) {
        var compiler = ResolvedSources.compiler();
        var result = compiler.compile(after);
        if (!result.succeeded() && compiler.compile(before).succeeded()) {
            var first = CompilerMessages.of(result.messages()).errors().getFirst();
            throw new LoadException("The model would not compile: " + first.message());
        }
    }

    private static SourceFile replaced(SourceFile file, List<Occurrence> found, String name) {
        var text = new StringBuilder(file.text());
        found.stream()
                .filter(it -> it.file().equals(file))
                .sorted((one, other) -> Integer.compare(other.start(), one.start()))
                .forEach(it -> text.replace(it.start(), it.start() + it.name().length(), name));
        return new SourceFile(file.name(), text.toString());
    }

    /// Every place that says the same as this one, in order; none when nothing is declared here.
    private static List<Occurrence> found(List<SourceFile> files, SourceFile file, int place) {
        return ResolvedSources.read(
                files,
                checked -> {
                    var all = new ArrayList<Occurrence>();
                    checked.units()
                            .forEach((each, unit) ->
                                    new Names(checked, each, unit, all)
                                            .scan(new TreePath(unit), null));
                    var meant =
                            all.stream()
                                    .filter(it -> it.covers(file, place))
                                    .findFirst()
                                    .map(it -> alike(checked, it.element(), all))
                                    .orElse(Set.of());
                    var starts = new TreeSet<String>();
                    return all.stream()
                            .filter(it -> meant.contains(it.element()))
                            .filter(it -> starts.add(it.file().name() + ":" + it.start()))
                            .toList();
                });
    }

    /// All that bears the same name by the rules of Java: a record's component is a field, a method and a
    /// parameter, and a method is named as the one that it overrides.
    private static Set<Element> alike(
            ResolvedSources checked, Element element, List<Occurrence> all) {
        var owner = element.getEnclosingElement();
        var record = owner instanceof ExecutableElement ? owner.getEnclosingElement() : owner;
        if (record instanceof TypeElement type && type.getKind() == ElementKind.RECORD) {
            var component = component(checked, type, element);
            if (!component.isEmpty()) {
                return component;
            }
        }
        var same =
                element instanceof ExecutableElement method
                        ? family(checked, method, all)
                        : Set.of(element);
        var isOurs =
                same.stream().allMatch(it -> checked.trees().getTree(it) != null || isLocal(it));
        return isOurs ? Set.copyOf(same) : Set.of();
    }

    private static boolean isLocal(Element element) {
        return element.getEnclosingElement() instanceof ExecutableElement;
    }

    private static Set<Element> component(
            ResolvedSources checked, TypeElement record, Element element) {
        var name = element.getSimpleName();
        var component =
                record.getRecordComponents().stream()
                        .filter(it -> it.getSimpleName().equals(name))
                        .findFirst();
        if (component.isEmpty()) {
            return Set.of();
        }
        var same = new HashSet<Element>();
        same.add(component.get());
        same.add(component.get().getAccessor());
        ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(same::add);
        ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(checked.task().getElements()::isCanonicalConstructor)
                .flatMap(it -> it.getParameters().stream())
                .filter(it -> it.getSimpleName().equals(name))
                .forEach(same::add);
        return same.contains(element) ? same : Set.of();
    }

    /// The method with those that override it and that it overrides.
    private static Set<Element> family(
            ResolvedSources checked, ExecutableElement method, List<Occurrence> all) {
        var elements = checked.task().getElements();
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
            checked.task().getTypes().directSupertypes(type.asType()).stream()
                    .map(checked.task().getTypes()::asElement)
                    .flatMap(it ->
                            ElementFilter.methodsIn(elements.getAllMembers((TypeElement) it))
                                    .stream())
                    .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                    .forEach(candidates::add);
        }
        boolean grows = true;
        while (grows) {
            grows =
                    candidates.removeIf(it ->
                            family.stream()
                                            .anyMatch(known ->
                                                    related(checked, (ExecutableElement) known, it))
                                    && family.add(it));
        }
        return family;
    }

    private static boolean related(
            ResolvedSources checked, ExecutableElement one, ExecutableElement other) {
        var elements = checked.task().getElements();
        return elements.overrides(one, other, (TypeElement) one.getEnclosingElement())
                || elements.overrides(other, one, (TypeElement) other.getEnclosingElement());
    }

    /// Collects the names in a file that the compiler has resolved.
    private static final class Names extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final ResolvedSources checked;
        private final SourceFile file;
        private final CompilationUnitTree unit;
        private final List<Occurrence> into;

        Names(
                ResolvedSources checked,
                SourceFile file,
                CompilationUnitTree unit,
                List<Occurrence> into) {
            this.checked = checked;
            this.file = file;
            this.unit = unit;
            this.into = into;
        }

        private int start(Tree tree) {
            return (int) checked.trees().getSourcePositions().getStartPosition(unit, tree);
        }

        private int end(@Nullable Tree tree) {
            return tree == null
                    ? -1
                    : (int) checked.trees().getSourcePositions().getEndPosition(unit, tree);
        }

        /// What the compiler has added stands nowhere.
        private void add(int start, String name, @Nullable Element element) {
            if (element != null && start >= 0 && file.text().startsWith(name, start)) {
                into.add(new Occurrence(file, start, name, element));
            }
        }

        /// The first time that a declaration says its name after this place.
        private void declare(int from, Tree tree, String name, @Nullable Element element) {
            var word = Pattern.compile("(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])");
            var matcher = word.matcher(file.text());
            if (!name.isEmpty() && from >= 0 && matcher.find(from) && matcher.end() <= end(tree)) {
                add(matcher.start(), name, element);
            }
        }

        private @Nullable Element element() {
            return checked.trees().getElement(getCurrentPath());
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
            declare(from, tree, tree.getName().toString(), element);
            return super.visitVariable(tree, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Void none) {
            var element = element();
            var isConstructor = tree.getName().contentEquals("<init>");
            var named = isConstructor && element != null ? element.getEnclosingElement() : element;
            int from = Math.max(start(tree), end(tree.getModifiers()));
            declare(
                    Math.max(from, end(tree.getReturnType())),
                    tree,
                    named == null ? "" : named.getSimpleName().toString(),
                    named);
            return super.visitMethod(tree, null);
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void none) {
            declare(
                    Math.max(start(tree), end(tree.getModifiers())),
                    tree,
                    tree.getSimpleName().toString(),
                    element());
            return super.visitClass(tree, null);
        }
    }
}
