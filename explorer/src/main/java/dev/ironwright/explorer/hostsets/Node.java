package dev.ironwright.explorer.hostsets;

/// The states that combine a centre with any one state of each set.
///
/// @param origin how those states are reached
@SuppressWarnings("ArrayRecordComponent")
record Node(Centre centre, LocalSet[] sets, Origin origin) {

    /// The way in which a node was derived.
    sealed interface Origin {}

    /// The node is one initial state.
    record Initial() implements Origin {}

    /// The node has the results of the steps of one part from the members of another node.
    record Exited(Node parent, int part, LocalGraph.Exit exit) implements Origin {}

    /// The node is the closure of another under silent steps.
    record Closed(Node seeds) implements Origin {}

    /// The node is the union of two others that differ in only one set.
    record Merged(Node first, Node second) implements Origin {}

    /// Returns true if all members of another node with the same centre belong to this one.
    boolean contains(Node other) {
        for (int part = 0; part < sets.length; part++) {
            if (!sets[part].containsAll(other.sets[part])) {
                return false;
            }
        }
        return true;
    }

    /// Returns the sets with one replaced.
    LocalSet[] setsWith(int part, LocalSet set) {
        var changed = sets.clone();
        changed[part] = set;
        return changed;
    }
}
