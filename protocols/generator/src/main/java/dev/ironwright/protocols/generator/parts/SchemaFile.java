package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.ArrayInitializerExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.StringLiteralExpr;

import dev.ironwright.protocols.generator.internal.tokens.SyntaxTrees;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.Schema;

import java.util.ArrayList;
import java.util.stream.Collectors;

/// The source of the class from which [ExportedSchema] reads a project's schemas.
/// For internal use; this class is not public API.
///
/// @param current the schema of the codec
/// @param first the schema of the 0.2.0 export that the folder held, or else the current one
/// @param baseline the latest schema that servers could be upgraded to, with which the next
///   export is compared
public record SchemaFile(Schema current, Schema first, Schema baseline) {

    public static final String PATH_SUFFIX = "/runtime/" + ExportedSchema.CLASS_NAME + ".java";

    private static final int LINE_LENGTH = 84;

    /// Returns the file of a first export.
    public static SchemaFile of(Schema schema) {
        return new SchemaFile(schema, schema, schema);
    }

    /// Returns the source, for the codec with this qualified name.
    public String text(String codecClass) {
        int lastDot = codecClass.lastIndexOf('.');
        return """
        package %s.runtime;

        import %1$s.%s;

        /// Describes the encoding, so that servers can convert stored data and check their clients.
        /// The runtime finds this class by its name. Change the model instead of editing it.
        public final class %s {

            public static final Class<?> CODEC = %2$s.class;

            public static final String[] CURRENT = {%s};

            /// If this folder held an export of 0.2.0, its schema, which its data does not name.
            public static final String[] FIRST = {%s};

            /// If servers reject the data of an earlier export, its schema. The next export is
            /// compared with it again.
            static final String[] INCOMPATIBLE = {%s};

            private %3$s() {}
        }
        """
                .formatted(
                        codecClass.substring(0, lastDot),
                        codecClass.substring(lastDot + 1),
                        ExportedSchema.CLASS_NAME,
                        literals(current),
                        first.equals(current) ? "" : literals(first),
                        baseline.equals(current) ? "" : literals(baseline));
    }

    /// Reads a source in any layout. Running servers read this class, and users may keep or
    /// delete it, so it is the only record of the earlier schemas.
    ///
    /// @throws IllegalArgumentException if the schemas are not arrays of string constants
    public static SchemaFile parse(String source) {
        var tree = SyntaxTrees.parse(source).orElseThrow(SchemaFile::editedError);
        var current = read(tree, "CURRENT");
        var first = read(tree, "FIRST");
        var incompatible = read(tree, "INCOMPATIBLE");
        return new SchemaFile(
                current,
                first.isEmpty() ? current : first,
                incompatible.isEmpty() ? current : incompatible);
    }

    /// Returns whether an edited source has this current schema.
    public static boolean describes(String editedSource, Schema schema) {
        try {
            return parse(editedSource).current.equals(schema);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Schema read(CompilationUnit tree, String field) {
        var array =
                tree.findFirst(VariableDeclarator.class, it -> it.getNameAsString().equals(field))
                        .flatMap(it -> it.findFirst(ArrayInitializerExpr.class))
                        .orElseThrow(SchemaFile::editedError);
        return Schema.parse(array.getValues().stream().map(SchemaFile::valueOf).toList());
    }

    /// A formatter may split a long literal.
    private static String valueOf(Expression constant) {
        return switch (constant) {
            case StringLiteralExpr literal -> literal.asString();
            case EnclosedExpr enclosed -> valueOf(enclosed.getInner());
            case BinaryExpr sum when sum.getOperator() == BinaryExpr.Operator.PLUS ->
                    valueOf(sum.getLeft()) + valueOf(sum.getRight());
            default -> throw editedError();
        };
    }

    private static IllegalArgumentException editedError() {
        return new IllegalArgumentException("its schema was edited");
    }

    private static String literals(Schema schema) {
        var lines = new ArrayList<String>();
        schema.entries()
                .forEach((key, members) -> {
                    lines.add(key + " =");
                    for (var member : members.split("(?<=,) ", -1)) {
                        boolean fits = lines.getLast().length() + member.length() < LINE_LENGTH;
                        lines.add((fits ? lines.removeLast() + " " : "    ") + member);
                    }
                });
        return lines.stream()
                .map(line -> "        \"" + line.stripTrailing() + "\",\n")
                .collect(Collectors.joining("", "\n", "    "));
    }
}
