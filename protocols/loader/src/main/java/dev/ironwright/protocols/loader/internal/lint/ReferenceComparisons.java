package dev.ironwright.protocols.loader.internal.lint;

import static java.lang.constant.ConstantDescs.CD_Object;

import com.google.common.base.Suppliers;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.OperandStack.Operand;
import dev.ironwright.protocols.internal.bytecode.OperandStack.Use;
import dev.ironwright.protocols.internal.bytecode.ValueComparisons;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.ElementKind;
import javax.lang.model.type.DeclaredType;

/// Warns about each `==` or `!=` that compares values in a model, unlike in plain Java.
final class ReferenceComparisons {

    private record SourceLine(String file, long number) {}

    private final Sources sources;
    private final Supplier<Set<SourceLine>> linesComparingEnums;

    private ReferenceComparisons(Sources sources) {
        this.sources = sources;
        linesComparingEnums = Suppliers.memoize(this::findLinesComparingEnums);
    }

    static List<Diagnostic> warnings(ModelClasses classes, ReachableCode code, Sources sources) {
        var finder = new ReferenceComparisons(sources);
        var warnings = new LinkedHashSet<Diagnostic>();
        for (var type : classes.allClasses().stream().filter(code::isClassUsed).toList()) {
            for (var method : ClassFiles.parse(type).map(ClassModel::methods).orElse(List.of())) {
                for (var comparison : ValueComparisons.in(method, type.getClassLoader())) {
                    finder.warning(type, comparison).ifPresent(warnings::add);
                }
            }
        }
        return List.copyOf(warnings);
    }

    private Optional<Diagnostic> warning(Class<?> owner, Use comparison) {
        var operands = comparison.operands();
        if (operands.stream()
                .anyMatch(it -> ValueComparisons.isConstant(it) && it.type().equals(CD_Object))) {
            return Optional.empty();
        }
        var type =
                operands.stream()
                        .map(Operand::type)
                        .filter(it -> !it.equals(CD_Object))
                        .findFirst();
        var message =
                "== and != compare %s by value in a model, but by identity in plain Java. Use equals"
                        .formatted(
                                type.map(it -> it.displayName().replaceFirst(".*\\$", ""))
                                        .orElse("objects"));
        int line = comparison.line();
        var site = new Mistake.Site(owner.getName(), "", line, Optional.empty(), Optional.empty());
        var span = sources.locate(site);
        if (span.isEmpty()) {
            return Optional.of(Diagnostic.of(owner.getName(), message));
        }
        var file = span.get().file();
        return type.isEmpty()
                        && linesComparingEnums.get().contains(new SourceLine(file.name(), line))
                ? Optional.empty()
                : Optional.of(Diagnostic.of(file, line, 0, message));
    }

    /// Returns the source lines that compare enum values with `==` or `!=`. Uses javac's type
    /// information, because the bytecode lacks the generic type of operands such as
    /// `map.get(key)`.
    private Set<SourceLine> findLinesComparingEnums() {
        var options = List.of("-proc:none", "-nowarn", "--should-stop=ifError=FLOW");
        return new MemoryCompiler(options, ClassPath.modelLibraries(), MemoryCompiler.Names.ANY)
                .read(sources.files(), task -> findLinesComparingEnums((JavacTask) task));
    }

    private Set<SourceLine> findLinesComparingEnums(JavacTask task) {
        var units = new ArrayList<CompilationUnitTree>();
        try {
            task.parse().forEach(units::add);
            task.analyze();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var lines = new HashSet<SourceLine>();
        for (int i = 0; i < units.size(); i++) {
            var scanner = new EnumComparisonScanner(Trees.instance(task));
            scanner.scan(units.get(i), null);
            var file = sources.files().get(i).name();
            scanner.lineNumbers.forEach(number -> lines.add(new SourceLine(file, number)));
        }
        return lines;
    }

    /// Collects the lines of the comparisons that have an enum as their left operand.
    private static final class EnumComparisonScanner
            extends TreePathScanner<@Nullable Void, @Nullable Void> {
        private final Trees trees;
        private final List<Long> lineNumbers = new ArrayList<>();

        EnumComparisonScanner(Trees trees) {
            this.trees = trees;
        }

        @Override
        public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void unused) {
            var operand = new TreePath(getCurrentPath(), tree.getLeftOperand());
            if ((tree.getKind() == Tree.Kind.EQUAL_TO || tree.getKind() == Tree.Kind.NOT_EQUAL_TO)
                    && trees.getTypeMirror(operand) instanceof DeclaredType type
                    && type.asElement().getKind() == ElementKind.ENUM) {
                var unit = getCurrentPath().getCompilationUnit();
                var positions = trees.getSourcePositions();
                long line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
                long lastLine =
                        unit.getLineMap().getLineNumber(positions.getEndPosition(unit, tree));
                while (line <= lastLine) {
                    lineNumbers.add(line++);
                }
            }
            return super.visitBinary(tree, null);
        }
    }
}
