package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.internal.source.DocComment;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.model.Model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/// The built-in protocols, discovered with `java.util.ServiceLoader`.
public final class Library {

    private final List<Entry> entries;

    private Library(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    /// A built-in protocol. Its sources, variants and scenarios are read on demand.
    public record Entry(String name, Class<? extends Protocol<?>> type) {

        /// The first sentence of the class's doc comment; empty when it has none.
        public String summary() {
            return packageFiles()
                    .main()
                    .flatMap(file -> DocComment.classDocText(file.lines(), type.getSimpleName()))
                    .map(DocComment::firstSentence)
                    .orElse("");
        }

        /// Returns the protocol's seeded bugs and configurations, sorted by name.
        public List<Variant> variants() {
            return packageFiles().variants().stream()
                    .map(VariantPatch::read)
                    .map(VariantPatch::variant)
                    .toList();
        }

        /// Returns the protocol's scenario files, sorted by name.
        public List<SourceFile> scenarios() {
            return packageFiles().scenarios();
        }

        PackageFiles packageFiles() {
            return new PackageFiles(type);
        }
    }

    /// Returns the protocols on Ironwright's class path.
    public static Library builtIn() {
        return new Library(
                ServiceLoader.load(Protocol.class, Protocol.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::type)
                        .map(Library::entryOf)
                        .sorted(Comparator.comparing(Entry::name))
                        .toList());
    }

    @SuppressWarnings("unchecked")
    private static Entry entryOf(Class<?> protocolClass) {
        return new Entry(Model.nameOf(protocolClass), (Class<? extends Protocol<?>>) protocolClass);
    }

    /// All protocols, by name.
    public List<Entry> entries() {
        return entries;
    }

    /// Returns the protocol with this name, which may be written without hyphens.
    public Optional<Entry> entry(String name) {
        return entries.stream()
                .filter(entry ->
                        entry.name().equals(name) || entry.name().replace("-", "").equals(name))
                .findFirst();
    }

    /// The names of all protocols.
    List<String> protocolNames() {
        return entries.stream().map(Entry::name).toList();
    }
}
