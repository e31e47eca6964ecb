package dev.ironwright.protocols.generator.steps;

/// The source of the host method generated for an action.
///
/// @param action the action record's name
/// @param name the method name
/// @param signature the method name and parameters
/// @param text the method with its doc comment
/// @param rule the copied action record if the method delegates to it, and otherwise ""
public record ActionText(String action, String name, String signature, String text, String rule) {}
