package dev.ironwright.workbench.theme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Checks that both themes define every named colour used by the style sheet.
class ThemeColoursTest {

    private static final Pattern DECLARATION = Pattern.compile("(-[\\w-]+)\\s*:([^;{}]*);");
    private static final Pattern LOOKED_UP = Pattern.compile("(?<![\\w-])-[a-z][\\w-]*");

    @ParameterizedTest
    @EnumSource
    void everyColourUsedByTheStyleSheetIsDefined(Theme theme) throws IOException {
        var sheets = new StringBuilder();
        for (var name : Appearance.STYLE_SHEETS) {
            sheets.append(read("/dev/ironwright/workbench/theme/" + name));
        }
        var styleSheet = sheets.toString();
        var defined = new TreeSet<String>();
        addDeclared(read(theme.userAgentStylesheet()), defined);
        addDeclared(block(styleSheet, "." + theme.settingsName()), defined);

        var referenced = new TreeSet<String>();
        DECLARATION
                .matcher(styleSheet)
                .results()
                .flatMap(found -> LOOKED_UP.matcher(found.group(2)).results())
                .forEach(found -> referenced.add(found.group()));

        assertFalse(referenced.isEmpty());
        referenced.removeAll(defined);
        assertEquals(Set.of(), referenced);
    }

    private static void addDeclared(String css, Set<String> names) {
        DECLARATION.matcher(css).results().forEach(found -> names.add(found.group(1)));
    }

    private static String block(String css, String selector) {
        int start = css.indexOf("\n" + selector + " {");
        return css.substring(start, css.indexOf('}', start));
    }

    private static String read(String resource) throws IOException {
        try (var in = Theme.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
