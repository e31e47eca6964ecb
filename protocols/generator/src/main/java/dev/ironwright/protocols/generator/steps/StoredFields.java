package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.stmt.BlockStmt;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.Optional;

/// Gives code outside a record access to a field whose custom accessor returns another value.
///
/// A model can read the private field of a nested record, but generated records have their own
/// files. Such a record gets a further method, such as `storedLevel()`.
public final class StoredFields {
    private StoredFields() {}

    /// Returns the name of the method that replaces a read of the field outside its record.
    static String readerName(Symbol record, Symbol field, ModelSource model) {
        return isCopied(record, model) && TypeNames.hasCustomAccessor(record, field)
                ? "stored" + Names.capitalized(field.name())
                : field.generatedName();
    }

    /// If the node is the body of a custom accessor whose field is read outside the record, returns
    /// that body followed by the further method.
    public static Optional<String> appendReader(Declared record, Node node, TypeNames typeNames) {
        if (!(node instanceof BlockStmt
                && node.getParentNode().orElseThrow() instanceof MethodDeclaration method
                && record.methods().stream().anyMatch(it -> it.getRange().equals(method.getRange()))
                && record.type().isRecord()
                && isCopied(record.symbol(), typeNames.model()))) {
            return Optional.empty();
        }
        return record.node().findCompilationUnit().stream()
                .flatMap(file -> file.findAll(FieldAccessExpr.class).stream())
                .filter(access -> !record.symbol().encloses(access))
                .flatMap(access -> Symbols.of(access.getName()).stream())
                .filter(field -> !field.isStatic())
                .filter(field -> field.owner().equals(Optional.of(record.symbol())))
                .filter(field -> SyntaxPatterns.isAccessor(method, field.name()))
                .findFirst()
                .map(field ->
                        "%s\n\n%spublic %s %s() { return %s; }"
                                .formatted(
                                        Edits.apply(record.text(), node, typeNames),
                                        " ".repeat(record.text().indent(method)),
                                        Edits.apply(record.text(), method.getType(), typeNames),
                                        readerName(record.symbol(), field, typeNames.model()),
                                        field.generatedName()));
    }

    private static boolean isCopied(Symbol record, ModelSource model) {
        return !record.isAction() && !record.isLocalType() && !record.name().equals(model.bounds());
    }
}
