package dev.ironwright.invariants.reading;

/// A read of a possibly nested record component.
///
/// @param path the component names, each preceded by a dot
/// @param all whether a record at this path was read entirely, rather than only its class
record Read(String path, boolean all) implements Comparable<Read> {

    /// A read of only the value's class.
    static final Read NOTHING = new Read("", false);

    Read then(String component) {
        return new Read(path + "." + component, false);
    }

    Read entire() {
        return new Read(path, true);
    }

    @Override
    public int compareTo(Read other) {
        int byPath = path.compareTo(other.path);
        return byPath == 0 ? Boolean.compare(all, other.all) : byPath;
    }
}
