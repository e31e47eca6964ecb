package dev.ironwright.workbench.services;

import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;

import java.util.List;

/// A built-in protocol as listed in the library.
///
/// @param summary a one-sentence description, or empty
/// @param variants its seeded bugs and named configurations
/// @param scenarios its bundled scenarios
public record LibraryEntry(
        String name, String summary, List<VariantInfo> variants, List<BundledScenario> scenarios) {

    /// A protocol variant: a seeded bug or a named set of bounds.
    public record VariantInfo(String name, String description, boolean isBug) {}

    /// A bundled scenario with its command-line name, title and source text.
    public record BundledScenario(String name, String title, String sourceText) {}

    public LibraryEntry {
        variants = List.copyOf(variants);
        scenarios = List.copyOf(scenarios);
    }

    /// A protocol without scenarios.
    public LibraryEntry(String name, String summary, List<VariantInfo> variants) {
        this(name, summary, variants, List.of());
    }

    static LibraryEntry of(Library.Entry libraryEntry) {
        return new LibraryEntry(
                libraryEntry.name(),
                libraryEntry.summary(),
                libraryEntry.variants().stream().map(LibraryEntry::variantInfo).toList(),
                libraryEntry.scenarios().stream()
                        .map(file -> bundledScenario(libraryEntry.name(), file))
                        .toList());
    }

    /// Creates the entry for a scenario file, using its first line as the title.
    private static BundledScenario bundledScenario(String protocolName, SourceFile file) {
        var name = file.name().replaceFirst("^.*/", "").replaceFirst("(?i)\\.scenario$", "");
        var title = file.text().strip().lines().findFirst().orElse(name);
        return new BundledScenario(protocolName + "/" + name, title, file.text());
    }

    private static VariantInfo variantInfo(Variant variant) {
        return new VariantInfo(variant.name(), variant.story(), variant.isSeededBug());
    }
}
