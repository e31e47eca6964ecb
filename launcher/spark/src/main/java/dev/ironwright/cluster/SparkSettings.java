package dev.ironwright.cluster;

import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/// Completes the user's Spark settings for a search.
final class SparkSettings {

    private static final String EXTRA_LISTENERS_KEY = "spark.extraListeners";

    private SparkSettings() {}

    static SparkConf withSearchDefaults(
            SparkConf userSettings, String masterUrl, String modelName) {
        var settings =
                userSettings
                        .clone()
                        .setAppName("Ironwright " + modelName)
                        .setIfMissing("spark.master", masterUrl)
                        .setIfMissing("spark.ui.enabled", "false")
                        .setIfMissing("spark.ui.showConsoleProgress", "false")
                        // An idle executor still holds visited states.
                        .set("spark.dynamicAllocation.enabled", "false")
                        // Moving a partition is expensive, but the wait must be finite: pending
                        // tasks also wait this long for an executor that has just failed.
                        .setIfMissing("spark.locality.wait.process", "30s")
                        .setIfMissing("spark.locality.wait.node", "0")
                        .setIfMissing("spark.locality.wait.rack", "0");
        var existingListeners =
                settings.contains(EXTRA_LISTENERS_KEY)
                        ? settings.get(EXTRA_LISTENERS_KEY) + ","
                        : "";
        settings.set(EXTRA_LISTENERS_KEY, existingListeners + ExecutorListener.class.getName());
        var effectiveMaster = settings.get("spark.master");
        if (effectiveMaster.startsWith("local")) {
            // All processes run on this machine, so they can share its class path.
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
