package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.bounds.SearchFormViewModel;

import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The version of the model and the settings on which a result depends.
///
/// @param version the fingerprint of the sources and libraries
public record ResultInputs(String version, Set<String> settings) {

    /// The inputs of a source that is being edited, for which no result is current.
    static final ResultInputs UNKNOWN = new ResultInputs("", Set.of());

    private static final String NETWORK = "network ";
    private static final String BOUNDS = "bounds ";

    static ResultInputs of(String version, SearchFormViewModel form) {
        return new ResultInputs(
                version,
                Set.of(
                        NETWORK
                                + form.options()
                                        .networkProperty()
                                        .get()
                                        .map(it -> it.label())
                                        .orElse(""),
                        BOUNDS + new TreeMap<>(form.bounds().nonDefaultSettingsProperty().get()),
                        "options " + new TreeMap<>(form.options().commandLineFlags().get())));
    }

    /// Omits the settings that the method ignores.
    ResultInputs usedBy(ProofMethod method) {
        return new ResultInputs(
                version,
                settings.stream()
                        .filter(it ->
                                it.startsWith(NETWORK)
                                        || (method.isBounded() && it.startsWith(BOUNDS)))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    boolean areUnchangedIn(ResultInputs current) {
        return !version.isEmpty()
                && version.equals(current.version)
                && current.settings.containsAll(settings);
    }
}
