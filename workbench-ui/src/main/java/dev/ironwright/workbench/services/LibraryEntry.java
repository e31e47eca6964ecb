package dev.ironwright.workbench.services;

import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;

import java.util.List;

/// A built-in protocol as listed in the library.
///
/// @param summary a one-sentence description, or empty
/// @param variants its seeded bugs and named configurations
/// @param tales its bundled scenarios
public record LibraryEntry(String name, String summary, List<Edition> variants, List<Tale> tales) {

    /// A protocol variant: a seeded bug or a named set of bounds.
    public record Edition(String name, String story, boolean isBug) {}

    /// A bundled scenario with its command-line name, title and source text.
    public record Tale(String name, String title, String text) {}

    public LibraryEntry {
        variants = List.copyOf(variants);
        tales = List.copyOf(tales);
    }

    /// A protocol without scenarios.
    public LibraryEntry(String name, String summary, List<Edition> variants) {
        this(name, summary, variants, List.of());
    }

    static LibraryEntry of(Library.Entry entry) {
        return new LibraryEntry(
                entry.name(),
                entry.summary(),
                entry.variants().stream().map(LibraryEntry::edition).toList(),
                entry.scenarios().stream().map(file -> tale(entry.name(), file)).toList());
    }

    /// The first line of a scenario is its title.
    private static Tale tale(String protocol, SourceFile file) {
        var name = file.name().replaceFirst("^.*/", "").replaceFirst("\\.scenario$", "");
        var title = file.text().strip().lines().findFirst().orElse(name);
        return new Tale(protocol + "/" + name, title, file.text());
    }

    private static Edition edition(Variant variant) {
        return new Edition(variant.name(), variant.story(), !variant.isConfiguration());
    }
}
