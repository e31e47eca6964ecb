package dev.ironwright.grader;

import com.google.common.io.Files;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognizes the names under which students upload one of the files that a lab requires.
final class RequiredFile {

    /// The suffixes that browsers, file managers and Canvas add to make a name unique.
    private static final String COPY_SUFFIX_REGEX =
            "(?:[ _-]*+\\(\\d++\\)|[ _-]++(?:\\d++|copy))*+";

    /// How closely a name matches, best first.
    enum NameMatch {
        /// The required name, directly in the submission's folder.
        TOP_LEVEL,
        EXACT,
        /// The name in another letter case, with a copy suffix, or with a second extension.
        SIMILAR,
        /// Only the extension matches.
        EXTENSION
    }

    private final CourseLab lab;
    private final String name;
    private final Pattern similarNamePattern;
    private final Pattern prefixedNamePattern;
    private final Pattern sameExtensionPattern;

    RequiredFile(CourseLab lab, String name) {
        this.lab = lab;
        this.name = name;
        var stemRegex = Pattern.quote(Files.getNameWithoutExtension(name));
        var extensionRegex = Pattern.quote(Files.getFileExtension(name));
        var nameVariantRegex =
                "%s%s(?:\\.(?:%s|txt)%2$s)++"
                        .formatted(stemRegex, COPY_SUFFIX_REGEX, extensionRegex);
        this.similarNamePattern = Pattern.compile("(?iu)(?:copy of )?" + nameVariantRegex);
        this.prefixedNamePattern = Pattern.compile("(?iu)(.+?)[ _-]" + nameVariantRegex);
        this.sameExtensionPattern =
                Pattern.compile(
                        "(?iu)(.+?)\\.%s(?:%s\\.txt)?"
                                .formatted(extensionRegex, COPY_SUFFIX_REGEX));
    }

    static Stream<RequiredFile> allOf(CourseLab lab) {
        return lab.requiredFileNames().stream().map(name -> new RequiredFile(lab, name));
    }

    String name() {
        return name;
    }

    Optional<NameMatch> matchName(Upload upload) {
        var fileName = upload.fileName();
        if (fileName.equals(name) || ("/" + upload.path()).endsWith("/" + name)) {
            return Optional.of(
                    upload.pathElements().size() <= 2 ? NameMatch.TOP_LEVEL : NameMatch.EXACT);
        }
        if (isOtherLabFile(fileName)) {
            return Optional.empty();
        }
        if (similarNamePattern.matcher(fileName).matches()) {
            return Optional.of(NameMatch.SIMILAR);
        }
        var dottedExtension = "." + Files.getFileExtension(name);
        var hasUniqueExtension =
                lab.requiredFileNames().stream()
                                .filter(requiredName ->
                                        FileNames.hasExtension(requiredName, dottedExtension))
                                .count()
                        == 1;
        return prefixedNamePattern.matcher(fileName).matches()
                        || (hasUniqueExtension && sameExtensionPattern.matcher(fileName).matches())
                ? Optional.of(NameMatch.EXTENSION)
                : Optional.empty();
    }

    /// Returns the student's name in a file name such as `anna_Rules.java` or `anna.java`, or
    /// empty if the file has another type.
    Optional<String> studentNameIn(String fileName) {
        return Stream.of(prefixedNamePattern, sameExtensionPattern)
                .map(pattern -> pattern.matcher(fileName))
                .filter(matcher -> matcher.matches())
                .map(matcher -> matcher.group(1))
                .findFirst();
    }

    /// Returns the version that students receive, if this is a Java file.
    Optional<String> starterText() {
        return lab.handoutSources().stream()
                .filter(file -> file.name().equals(name))
                .map(SourceFile::text)
                .findFirst();
    }

    /// Tests whether Java source declares the type that this file is named after. Any text is
    /// accepted for other kinds of file.
    boolean isDeclaredIn(String sourceText) {
        var typeNameRegex = Pattern.quote(Files.getNameWithoutExtension(name));
        return !FileNames.hasExtension(name, ".java")
                || Pattern.compile("\\b(?:interface|class|record|enum)\\s+" + typeNameRegex + "\\b")
                        .matcher(sourceText)
                        .find();
    }

    /// Returns true if the lab has a file with this name, other than this required file.
    private boolean isOtherLabFile(String fileName) {
        return Stream.concat(
                        lab.requiredFileNames().stream(),
                        lab.handoutSources().stream().map(SourceFile::name))
                .anyMatch(labFileName ->
                        !labFileName.equals(name) && labFileName.equalsIgnoreCase(fileName));
    }
}
