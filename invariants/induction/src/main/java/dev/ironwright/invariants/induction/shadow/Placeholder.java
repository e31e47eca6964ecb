package dev.ironwright.invariants.induction.shadow;

/// Stands for an element of a list or map whose value has not been chosen.
///
/// @param part the index of the state variable that holds the element
/// @param componentName the record component that holds the list or map
public record Placeholder(int part, String componentName) {}
