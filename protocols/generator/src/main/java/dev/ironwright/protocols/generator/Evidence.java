package dev.ironwright.protocols.generator;

import java.util.Map;

/// A summary of the model check and conformance test, for a generated project's README.
///
/// @param command the command line that repeats the check
/// @param bounds the bounds of the check, by name
/// @param verdict the verdict's label, such as `holds`
/// @param states the number of distinct states explored
/// @param cells the number of action evaluations on which the generated code matched the model
public record Evidence(
        String command, Map<String, String> bounds, String verdict, long states, long cells) {}
