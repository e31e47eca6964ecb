package dev.ironwright.workbench.library;

import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Loads and filters the built-in protocols, their variants and the recently opened files.
public final class LibraryViewModel {

    private static final String RECENT = "recent";
    private static final int MAX_RECENT = 12;

    private final Services.Catalog catalog;
    private final Settings settings;
    private final Threads threads;
    private final ReadOnlyObjectWrapper<List<LibraryEntry>> protocols =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<String>> recentFiles;
    private final ReadOnlyBooleanWrapper loading = new ReadOnlyBooleanWrapper();
    private final StringProperty search = new SimpleStringProperty("");
    private final ObjectBinding<List<LibraryItem>> items;

    public LibraryViewModel(Services.Catalog catalog, Settings settings, Threads threads) {
        this.catalog = catalog;
        this.settings = settings;
        this.threads = threads;
        this.recentFiles = new ReadOnlyObjectWrapper<>(settings.getList(RECENT));
        this.items =
                Bindings.createObjectBinding(this::filteredItems, protocols, recentFiles, search);
    }

    /// The words that an entry's name or description must contain.
    public StringProperty searchProperty() {
        return search;
    }

    /// The headings, with the entries that match the search or have a matching variant.
    public ObjectBinding<List<LibraryItem>> items() {
        return items;
    }

    /// The protocols that come with the workbench; empty until they are read.
    public ReadOnlyObjectProperty<List<LibraryEntry>> protocolsProperty() {
        return protocols.getReadOnlyProperty();
    }

    /// True while the library is being read.
    public ReadOnlyBooleanProperty loadingProperty() {
        return loading.getReadOnlyProperty();
    }

    /// Reads the library.
    public void load() {
        loading.set(true);
        threads.submit(
                catalog::protocols,
                entries -> {
                    loading.set(false);
                    protocols.set(entries);
                },
                thrown -> {
                    loading.set(false);
                    threads.failed().accept(thrown);
                });
    }

    /// Moves a file to the top of the recent files.
    public void addRecent(String path) {
        var paths = new ArrayList<>(recentFiles.get());
        paths.remove(path);
        paths.addFirst(path);
        saveRecent(paths.subList(0, Math.min(paths.size(), MAX_RECENT)));
    }

    /// Removes a file from the recent files, without deleting it.
    public void removeRecent(String path) {
        saveRecent(recentFiles.get().stream().filter(each -> !each.equals(path)).toList());
    }

    /// Returns true if the name is a path. Names of built-in protocols contain no dots or
    /// slashes, so this works before the library is loaded.
    public boolean isFile(String modelNameOrPath) {
        return modelNameOrPath.contains("/")
                || modelNameOrPath.contains("\\")
                || modelNameOrPath.contains(".");
    }

    private void saveRecent(List<String> paths) {
        recentFiles.set(List.copyOf(paths));
        settings.putList(RECENT, paths);
    }

    private List<LibraryItem> filteredItems() {
        var searchTerms =
                List.of(search.get().toLowerCase(Locale.ROOT).strip().split("\\s+")).stream()
                        .filter(word -> !word.isEmpty())
                        .toList();
        var headings = new ArrayList<LibraryItem>();
        var files =
                recentFiles.get().stream()
                        .map(LibraryItem::file)
                        .filter(f -> f.matches(searchTerms))
                        .toList();
        if (!files.isEmpty()) {
            headings.add(LibraryItem.heading("Your models", files));
        }
        var builtInItems =
                protocols.get().stream()
                        .map(LibraryItem::of)
                        .map(item -> filterVariants(item, searchTerms))
                        .flatMap(Optional::stream)
                        .toList();
        if (!builtInItems.isEmpty()) {
            headings.add(LibraryItem.heading("Protocols", builtInItems));
        }
        return headings;
    }

    /// Filters one protocol by the search terms. If the protocol itself matches, all its
    /// variants are kept; otherwise only the matching ones. Returns empty if nothing matches.
    private static Optional<LibraryItem> filterVariants(
            LibraryItem protocol, List<String> searchTerms) {
        if (protocol.matches(searchTerms)) {
            return Optional.of(protocol);
        }
        var matches = protocol.children().stream().filter(it -> it.matches(searchTerms)).toList();
        return matches.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LibraryItem(
                                protocol.kind(),
                                protocol.modelNameOrPath(),
                                protocol.title(),
                                protocol.detail(),
                                matches));
    }
}
