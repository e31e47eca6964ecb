package dev.ironwright.launcher.grading;

import com.google.common.io.Files;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognizes the names under which students upload one of the files that a lab requires.
final class RequiredFile {

    /// The suffixes that browsers, file managers and Canvas add to make a name unique.
    private static final String COPY = "(?:[ _-]*+\\(\\d++\\)|[ _-]++(?:\\d++|copy))*+";

    /// How closely a name matches, best first.
    enum Match {
        /// The required name, directly in the submission's folder.
        TOP_LEVEL,
        EXACT,
        /// The name in another letter case, with a copy suffix, or with a second extension.
        SIMILAR,
        /// Only the extension matches.
        EXTENSION
    }

    private final Lab lab;
    private final String name;
    private final Pattern similarNamePattern;
    private final Pattern prefixedNamePattern;
    private final Pattern sameExtensionPattern;

    RequiredFile(Lab lab, String name) {
        this.lab = lab;
        this.name = name;
        var stem = Pattern.quote(Files.getNameWithoutExtension(name));
        var extension = Pattern.quote(Files.getFileExtension(name));
        var variant = "%s%s(?:\\.(?:%s|txt)%2$s)++".formatted(stem, COPY, extension);
        this.similarNamePattern = Pattern.compile("(?iu)(?:copy of )?" + variant);
        this.prefixedNamePattern = Pattern.compile("(?iu)(.+?)[ _-]" + variant);
        this.sameExtensionPattern =
                Pattern.compile("(?iu)(.+?)\\.%s(?:%s\\.txt)?".formatted(extension, COPY));
    }

    static Stream<RequiredFile> of(Lab lab) {
        return lab.files().stream().map(name -> new RequiredFile(lab, name));
    }

    String name() {
        return name;
    }

    Optional<Match> match(Upload upload) {
        var file = upload.fileName();
        if (file.equals(name) || ("/" + upload.path()).endsWith("/" + name)) {
            return Optional.of(upload.names().size() <= 2 ? Match.TOP_LEVEL : Match.EXACT);
        }
        if (belongsToLab(file)) {
            return Optional.empty();
        }
        if (similarNamePattern.matcher(file).matches()) {
            return Optional.of(Match.SIMILAR);
        }
        var type = "." + Files.getFileExtension(name);
        var isOnlyOfType = lab.files().stream().filter(each -> each.endsWith(type)).count() == 1;
        return prefixedNamePattern.matcher(file).matches()
                        || (isOnlyOfType && sameExtensionPattern.matcher(file).matches())
                ? Optional.of(Match.EXTENSION)
                : Optional.empty();
    }

    /// Returns the student's name in a file name such as `anna_Rules.java` or `anna.java`, or
    /// empty if the file has another type.
    Optional<String> owner(String file) {
        return Stream.of(prefixedNamePattern, sameExtensionPattern)
                .map(pattern -> pattern.matcher(file))
                .filter(match -> match.matches())
                .map(match -> match.group(1))
                .findFirst();
    }

    /// Returns the version that students receive, if this is a Java file.
    Optional<String> starter() {
        return lab.handout().stream()
                .filter(file -> file.name().equals(name))
                .map(SourceFile::text)
                .findFirst();
    }

    /// Tests whether Java source declares the type that this file is named after. Any text is
    /// accepted for other kinds of file.
    boolean isDeclaredIn(String text) {
        var type = Pattern.quote(Files.getNameWithoutExtension(name));
        return !name.endsWith(".java")
                || Pattern.compile("\\b(?:interface|class|record|enum)\\s+" + type + "\\b")
                        .matcher(text)
                        .find();
    }

    /// Returns true if the lab has a file with this name, other than this required file.
    private boolean belongsToLab(String file) {
        return Stream.concat(lab.files().stream(), lab.handout().stream().map(SourceFile::name))
                .anyMatch(other -> !other.equals(name) && other.equalsIgnoreCase(file));
    }
}
