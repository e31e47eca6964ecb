package dev.ironwright.prover.value;

/// The supported alternatives to code that the translator rejects.
public final class Remedies {
    /// Applies to any computation on values that a state could hold.
    public static final String OPAQUE_METHOD =
            "You can move the code to an @Opaque method, and state what the proof needs of it in a"
                    + " Contract.";

    private static final String LAMBDA_LOOP = "Pass a lambda, or use a for-each loop.";

    private Remedies() {}

    /// Returns the alternative to a method of a map.
    public static String ofMapMethod(String name) {
        if (name.equals("forEach")) {
            return LAMBDA_LOOP;
        }
        return name.matches("(first|last|floor|ceiling|lower|higher|poll|descending).*")
                ? "Use firstKey, lastKey, headMap or tailMap, or filter a stream of the keys."
                : "Build the map with put, remove, restrict or mapOf from Values.";
    }

    /// Returns the alternative to any other library method.
    ///
    /// @param owner the simple name of the type that declares it
    public static String ofMethod(String owner, String name) {
        return switch (name) {
            case "reduce" ->
                    "Use count(), sum(), min() or max(), or move the call to an @Opaque method.";
            case "forEach" -> LAMBDA_LOOP;
            case "ifPresent", "ifPresentOrElse" ->
                    "Use an if statement with isPresent() and get().";
            case "iterator", "listIterator" -> "Use a for-each loop, or removeIf.";
            case "add" -> "Use concat from Values, with two sublists.";
            case "sort" -> "Use list.sort(Comparator.naturalOrder()), or stream().sorted().";
            case "toMap", "toUnmodifiableMap", "groupingBy" ->
                    "Use toMap with two functions if the keys are distinct, or else mapOf(keys, key"
                            + " -> value) from Values.";
            case "toCollection" -> "Use toList(), and pass the result to the constructor.";
            default ->
                    owner.matches("(Tree|Sorted|Navigable)Set")
                            ? "Use first or last, or filter a stream of the elements."
                            : "You can move the call to an @Opaque method, and state what the proof"
                                    + " needs of it in a Contract.";
        };
    }
}
