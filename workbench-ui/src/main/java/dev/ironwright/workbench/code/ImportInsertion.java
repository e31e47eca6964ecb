package dev.ironwright.workbench.code;

import java.util.Optional;
import java.util.regex.Pattern;

/// The edit that adds an import declaration to a Java source, next to the imports that precede
/// it alphabetically.
public record ImportInsertion(int offset, String text) {

    /// Matches the next element of a file's header: white space, a comment, or a declaration
    /// with its trailing comment.
    private static final Pattern HEADER_ELEMENT =
            Pattern.compile(
                    "\\G(?:[\\s;]+|//.*|/\\*(?s:.*?)\\*/"
                            + "|(?<keyword>package|import)\\s+(?<modifier>(?:static|module)\\s+)?"
                            + "(?<name>[^;\\n]*);(?:[ \\t]*//.*)?)");

    /// Returns the edit, whose text is empty if the source has this import already.
    ///
    /// @param qualifiedName starts with `static` for a static import
    public static ImportInsertion of(String source, String qualifiedName) {
        var declaration = "import " + qualifiedName + ";";
        var insertion = new ImportInsertion(0, declaration + "\n\n");
        boolean isFirstTypeImport = true;
        Optional<ImportInsertion> beforeAllImports = Optional.empty();
        var element = HEADER_ELEMENT.matcher(source);
        while (element.find()) {
            var keyword = element.group("keyword");
            if (element.group().startsWith(declaration)) {
                return new ImportInsertion(0, "");
            }
            if ("import".equals(keyword) && beforeAllImports.isEmpty()) {
                var separator = element.group("modifier") == null ? "\n\n" : "\n";
                beforeAllImports =
                        Optional.of(new ImportInsertion(element.start(), declaration + separator));
            }
            if ("import".equals(keyword) && element.group("modifier") == null) {
                if (element.group("name").compareTo(qualifiedName) < 0) {
                    insertion = new ImportInsertion(element.end(), "\n" + declaration);
                } else if (isFirstTypeImport) {
                    insertion = new ImportInsertion(element.start(), declaration + "\n");
                }
                isFirstTypeImport = false;
            } else if (keyword != null && isFirstTypeImport) {
                insertion = new ImportInsertion(element.end(), "\n\n" + declaration);
            }
        }
        return qualifiedName.startsWith("static ") ? beforeAllImports.orElse(insertion) : insertion;
    }
}
