package dev.ironwright.invariants.induction.domain;

/// The domain of a field that does not follow from the model's annotations and types alone.
///
/// @param field the record and component, such as `Host.epoch`
/// @param values a description of the values
/// @param restricted whether values were omitted because the full domain is too large
public record FieldDomain(String field, String values, boolean restricted) {}
