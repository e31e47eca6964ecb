package dev.ironwright.protocols.generator.parts;

import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.Schema;

import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The source of the class from which [ExportedSchema] reads a project's schemas.
/// For internal use; this class is not public API.
public record SchemaFile(String text) {

    public static final String PATH_SUFFIX = "/runtime/" + ExportedSchema.CLASS_NAME + ".java";

    private static final int LINE_LENGTH = 84;
    private static final Pattern LITERAL = Pattern.compile("\"([^\"]*)\"");

    static SchemaFile of(ProjectLayout layout, Schema schema) {
        return new SchemaFile(
                """
                package %s.runtime;

                import %1$s.%s;

                /// Describes the encoding, so that servers can convert stored data and check their clients.
                /// The runtime finds this class by its name. Change the model instead of editing it.
                public final class %s {

                    public static final Class<?> CODEC = %2$s.class;

                    public static final String[] CURRENT = {%s};

                    /// The schema of the first export to this folder, if it is needed for data or clients
                    /// that do not name theirs.
                    public static final String[] FIRST = {};

                    /// If servers reject the data of an earlier export, its schema. The next export is
                    /// compared with it again.
                    static final String[] INCOMPATIBLE = {};

                    private %3$s() {}
                }
                """
                        .formatted(
                                layout.basePackage(),
                                CodecFile.className(layout),
                                ExportedSchema.CLASS_NAME,
                                literals(schema)));
    }

    /// Returns the schema of the codec.
    ///
    /// @throws IllegalArgumentException if the text was not generated
    public Schema current() {
        return read("CURRENT");
    }

    /// Returns the schema of the first export, which may be the current one.
    public Schema first() {
        var first = read("FIRST");
        return first.isEmpty() ? current() : first;
    }

    /// Returns the schema with which the next export is compared.
    public Schema baseline() {
        var incompatible = read("INCOMPATIBLE");
        return incompatible.isEmpty() ? current() : incompatible;
    }

    public SchemaFile withHistory(Schema first, Schema baseline) {
        return with("FIRST", first).with("INCOMPATIBLE", baseline);
    }

    private SchemaFile with(String field, Schema schema) {
        assert read(field).isEmpty();
        return schema.equals(current())
                ? this
                : new SchemaFile(
                        text.replace(field + " = {}", field + " = {" + literals(schema) + "}"));
    }

    /// Returns whether an edited version of this file has the same current schema.
    public boolean describesSameAs(String editedText) {
        try {
            return current().equals(new SchemaFile(editedText).current());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Returns the path of the codec's source in the project.
    public String codecPath() {
        return "src/main/java/" + find("import ([^;]+);").replace('.', '/') + ".java";
    }

    private Schema read(String field) {
        var literals = LITERAL.matcher(find(field + "\\s*=\\s*\\{([^}]*)}"));
        return Schema.parse(literals.results().map(it -> it.group(1)).toList());
    }

    private String find(String regex) {
        var matcher = Pattern.compile(regex).matcher(text);
        if (!matcher.find()) {
            throw new IllegalArgumentException("its schema was edited");
        }
        return matcher.group(1);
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
