package dev.ironwright.launcher.grading;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;

import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The files that a student submitted for a lab. Files that the lab does not list are ignored.
///
/// @param files the contents by file name
/// @param problems an error message for each missing or unreadable file, by name
public record Submission(String name, Map<String, String> files, Map<String, String> problems) {

    private static final long LARGEST = 1 << 20;
    private static final int DEPTH = 8;

    /// Reads the files that the lab names, wherever in the folder they lie; links are not followed.
    ///
    /// @param place a folder, or the one file that the lab asks for, whatever its name
    public static Submission read(Path place, Lab lab) {
        var files = new LinkedHashMap<String, String>();
        var problems = new LinkedHashMap<String, String>();
        for (var wanted : lab.files()) {
            try {
                var found = find(place, wanted, lab.files().size() == 1);
                if (found.size() == 1 && Files.size(found.getFirst()) <= LARGEST) {
                    files.put(wanted, TextFile.read(found.getFirst()));
                } else {
                    problems.put(wanted, wanted + problem(found.size()));
                }
            } catch (IOException | UncheckedIOException e) {
                problems.put(wanted, "%s cannot be read: %s".formatted(wanted, e.getMessage()));
            }
        }
        files.forEach((name, text) -> {
            if (text.isBlank()) {
                problems.put(name, name + " is empty");
            }
        });
        files.keySet().removeAll(problems.keySet());
        return new Submission(Lab.nameOf(place.toAbsolutePath().normalize()), files, problems);
    }

    /// Each folder in a folder, and each file of a kind that the lab asks for.
    public static List<Path> all(Path folder, Lab lab) throws IOException {
        var endings = lab.files().stream().map(Path::of).map(MoreFiles::getFileExtension).toList();
        try (var places = Files.list(folder)) {
            return places.filter(each ->
                            Files.isDirectory(each)
                                    || endings.contains(MoreFiles.getFileExtension(each)))
                    .filter(each -> !Lab.nameOf(each).startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    /// Its name without the ending of a file.
    String student() {
        return name.replaceFirst("(?<=.)\\.(java|scenario)$", "");
    }

    private static String problem(int found) {
        return switch (found) {
            case 0 -> " is missing";
            case 1 -> " exceeds the size limit of 1 MiB";
            default -> " was found %d times; submit only one copy".formatted(found);
        };
    }

    private static List<Path> find(Path place, String wanted, boolean only) throws IOException {
        if (Files.isRegularFile(place)) {
            return only || Lab.nameOf(place).equals(wanted) ? List.of(place) : List.of();
        }
        var first = place.resolve(wanted);
        if (Files.isRegularFile(first, NOFOLLOW_LINKS)) {
            return List.of(first);
        }
        try (var below =
                Files.find(
                        place,
                        DEPTH,
                        (file, about) ->
                                about.isRegularFile() && Lab.nameOf(file).equals(wanted))) {
            return below.toList();
        }
    }
}
