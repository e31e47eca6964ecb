package dev.ironwright.invariants.reading;

/// A read of a possibly nested record component.
///
/// @param fieldPath the component names, each preceded by a dot
/// @param isEntireRecord whether a record at this path was read entirely, rather than only its
///     class
record FieldRead(String fieldPath, boolean isEntireRecord) implements Comparable<FieldRead> {

    /// A read of only the value's class.
    static final FieldRead CLASS_ONLY = new FieldRead("", false);

    FieldRead withComponent(String componentName) {
        return new FieldRead(fieldPath + "." + componentName, false);
    }

    FieldRead asEntireRead() {
        return new FieldRead(fieldPath, true);
    }

    @Override
    public int compareTo(FieldRead otherRead) {
        int pathComparison = fieldPath.compareTo(otherRead.fieldPath);
        return pathComparison == 0
                ? Boolean.compare(isEntireRecord, otherRead.isEntireRecord)
                : pathComparison;
    }
}
