package dev.ironwright.protocols.loader;

import com.sun.source.tree.ErroneousTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import javax.lang.model.element.ElementKind;
import javax.lang.model.type.TypeKind;

/// An unknown name that an import or a qualifier would resolve. For internal use; this type is
/// not public API.
///
/// @param candidates one proposal for each possible import
public record MissingImport(int nameEnd, List<Completion> candidates) {

    /// Finds the name that is nearest to an offset in its line.
    ///
    /// @param file one of `files`
    public static Optional<MissingImport> near(
            List<SourceFile> files, SourceFile file, int offset) {
        var namesByEnd =
                ResolvedSources.withResolved(files, sources -> unknownNames(sources, file, offset));
        return namesByEnd.entrySet().stream()
                .sorted(
                        Comparator.comparingInt(name ->
                                Math.max(
                                        offset - name.getKey(),
                                        name.getKey() - name.getValue().length() - offset)))
                .map(name ->
                        of(
                                name.getValue(),
                                name.getKey(),
                                Completion.at(files, file, name.getKey())))
                .filter(missingImport -> !missingImport.candidates().isEmpty())
                .findFirst();
    }

    private static MissingImport of(String name, int nameEnd, List<Completion> proposals) {
        var proposalsByImport = new LinkedHashMap<String, Completion>();
        for (var proposal : proposals) {
            if (proposal.name().endsWith("." + name)) {
                proposalsByImport.putIfAbsent(proposal.name(), proposal);
            } else if (proposal.name().equals(name) && !proposal.requiredImport().isEmpty()) {
                proposalsByImport.putIfAbsent(proposal.requiredImport(), proposal);
            }
        }
        return new MissingImport(nameEnd, List.copyOf(proposalsByImport.values()));
    }

    /// Returns the unresolved identifiers in the line of an offset, by the offsets of their ends.
    private static Map<Integer, String> unknownNames(
            ResolvedSources sources, SourceFile file, int offset) {
        var unit = Objects.requireNonNull(sources.syntaxTreesByFile().get(file));
        int lineStart = file.text().lastIndexOf('\n', offset - 1) + 1;
        int lineEnd = (file.text() + "\n").indexOf('\n', offset);
        var namesByEnd = new LinkedHashMap<Integer, String>();
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitIdentifier(IdentifierTree tree, @Nullable Void unused) {
                int end = (int) sources.trees().getSourcePositions().getEndPosition(unit, tree);
                if (lineStart < end && end <= lineEnd) {
                    var element = sources.trees().getElement(getCurrentPath());
                    // The compiler takes an unknown qualifier for a package.
                    if (element == null
                            || element.getKind() == ElementKind.PACKAGE
                            || element.asType().getKind() == TypeKind.ERROR) {
                        namesByEnd.put(end, tree.getName().toString());
                    }
                }
                return null;
            }

            @Override
            public @Nullable Void visitErroneous(ErroneousTree tree, @Nullable Void unused) {
                return scan(tree.getErrorTrees(), null);
            }
        }.scan(new TreePath(unit), null);
        return namesByEnd;
    }
}
