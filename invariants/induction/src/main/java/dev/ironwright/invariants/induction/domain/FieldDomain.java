package dev.ironwright.invariants.induction.domain;

/// The domain of a field that does not follow from the model's annotations and types alone.
///
/// @param fieldName the record and component, such as `Host.epoch`
/// @param valuesDescription a description of the values
/// @param isRestricted whether values were omitted because the full domain is too large
public record FieldDomain(String fieldName, String valuesDescription, boolean isRestricted) {}
