package dev.ironwright.cluster;

import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/// Completes the user's Spark settings for a search.
final class SparkSettings {

    private static final String LISTENERS = "spark.extraListeners";

    private SparkSettings() {}

    static SparkConf of(SparkConf given, String master, String model) {
        var settings =
                given.clone()
                        .setAppName("Ironwright " + model)
                        .setIfMissing("spark.master", master)
                        .setIfMissing("spark.ui.enabled", "false")
                        .setIfMissing("spark.ui.showConsoleProgress", "false")
                        // An idle executor still holds visited states.
                        .set("spark.dynamicAllocation.enabled", "false")
                        // Moving a partition is expensive, but the wait must be finite: pending
                        // tasks also wait this long for an executor that has just failed.
                        .setIfMissing("spark.locality.wait.process", "30s")
                        .setIfMissing("spark.locality.wait.node", "0")
                        .setIfMissing("spark.locality.wait.rack", "0");
        var others = settings.contains(LISTENERS) ? settings.get(LISTENERS) + "," : "";
        settings.set(LISTENERS, others + ExecutorListener.class.getName());
        var effective = settings.get("spark.master");
        if (effective.startsWith("local")) {
            // All processes are on this machine, where all classes are.
            settings.setIfMissing("spark.driver.host", "127.0.0.1")
                    .setIfMissing(
                            "spark.executor.extraClassPath", System.getProperty("java.class.path"));
        } else {
            settings.setIfMissing(
                    "spark.jars",
                    String.join(",", JavaSparkContext.jarOfClass(SparkSettings.class)));
        }
        return settings;
    }
}
