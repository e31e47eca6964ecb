package dev.ironwright.protocols.generator.steps;

import java.util.List;

/// The source of the factory method that creates a host in its initial state.
///
/// @param text the method with its doc comment
/// @param performs whether it applies an `Outcome` value
/// @param takesState whether it constructs the host from a state record
public record StartText(
        String name, List<Given> parameters, String text, boolean performs, boolean takesState) {

    /// A parameter of a generated host's factory method.
    public record Given(String type, String name) {}
}
