package dev.ironwright.cluster;

/// A registered Spark executor.
record Executor(String id, String host, int cores) {

    /// Returns the string by which an RDD prefers this executor; see Spark's `TaskLocation`.
    String location() {
        return "executor_" + host + "_" + id;
    }
}
