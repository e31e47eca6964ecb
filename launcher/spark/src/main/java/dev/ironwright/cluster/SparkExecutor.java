package dev.ironwright.cluster;

/// A registered Spark executor.
record SparkExecutor(String id, String hostName, int coreCount) {

    /// Returns the string by which an RDD prefers this executor; see Spark's `TaskLocation`.
    String taskLocation() {
        return "executor_" + hostName + "_" + id;
    }
}
