package dev.ironwright.invariants.report;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/// Selects the source files that an export may contain.
public final class ExportableSources {

    private static final Pattern SOLUTION_MARKER = Pattern.compile("(?m)^\\h*//\\h*gap:");

    private ExportableSources() {}

    /// Returns a model's files, except for a lab's hidden files and those with marked solutions.
    public static List<SourceFile> of(Loaded model) {
        return Values.filter(model.sources().files(), file -> !isSecret(file));
    }

    private static boolean isSecret(SourceFile source) {
        var file = new File(source.name());
        if (!file.exists() && !file.isAbsolute()) {
            return false;
        }
        boolean hasSolution = SOLUTION_MARKER.matcher(source.text()).find();
        try {
            for (var path = file.getCanonicalFile();
                    path.getParent() != null;
                    path = path.getParentFile()) {
                if ((hasSolution || path.getName().equalsIgnoreCase("hidden"))
                        && new File(path.getParent(), "lab.json").exists()) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /// Returns the path of a file below its source root, which the file's package determines.
    public static String pathOf(SourceFile file) {
        var packageName = new SourceOutline(file).packageName();
        return (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/")
                + file.simpleName();
    }
}
