package dev.ironwright.workbench.library;

import dev.ironwright.workbench.services.LibraryEntry;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// An entry or heading in the protocol library's tree.
///
/// @param modelNameOrPath the model's command-line name, or empty for a heading
/// @param detail a one-sentence description, or empty
public record LibraryItem(
        Kind kind,
        String modelNameOrPath,
        String title,
        String detail,
        List<LibraryItem> children) {

    /// The type of a library entry.
    public enum Kind {
        HEADING,
        PROTOCOL,
        BUG,
        /// A protocol with a named set of bounds.
        CONFIGURATION,
        FILE
    }

    public LibraryItem {
        children = List.copyOf(children);
    }

    static LibraryItem heading(String title, List<LibraryItem> children) {
        return new LibraryItem(Kind.HEADING, "", title, "", children);
    }

    static LibraryItem of(LibraryEntry protocol) {
        var variants =
                protocol.variants().stream()
                        .map(each ->
                                new LibraryItem(
                                        each.isBug() ? Kind.BUG : Kind.CONFIGURATION,
                                        protocol.name() + ":" + each.name(),
                                        each.name(),
                                        each.description(),
                                        List.of()))
                        .toList();
        return new LibraryItem(
                Kind.PROTOCOL, protocol.name(), protocol.name(), protocol.summary(), variants);
    }

    static LibraryItem file(String path) {
        var name = Path.of(path).getFileName();
        return new LibraryItem(
                Kind.FILE, path, name == null ? path : name.toString(), path, List.of());
    }

    boolean matches(List<String> searchTerms) {
        var text = (modelNameOrPath + " " + title + " " + detail).toLowerCase(Locale.ROOT);
        return searchTerms.stream().allMatch(text::contains);
    }
}
