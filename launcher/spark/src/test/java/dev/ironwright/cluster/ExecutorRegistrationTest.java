package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Tag("extended")
class ExecutorRegistrationTest {

    /// Executors with two cores each register at the given seconds.
    @ParameterizedTest
    @CsvSource({
        "spark://a:1, unused, 100 102 104 200, 107",
        "spark://a:1, spark.cores.max=6, 10 20 30, 30",
        "spark://a:1, spark.cores.max=6, 10 20, 40",
        "yarn, spark.executor.instances=2, 10 20, 20",
        "'local-cluster[2,2,1024]', unused, 1 9, 9",
        "local[2], unused, 0, 0",
    })
    void waitForExecutorsEndsWhenAllHaveRegisteredOrOnTimeout(
            String master, String setting, String arrivals, int start) {
        var settings = new SparkConf(false).setMaster(master);
        var keyAndValue = setting.split("=", 2);
        settings.set(keyAndValue[0], keyAndValue[keyAndValue.length - 1]);
        var registration = new ExecutorRegistration(settings);
        var times = List.of(arrivals.split(" "));
        var executors = new ArrayList<SparkExecutor>();
        for (int second = 0; second <= start; second++) {
            if (times.contains(Integer.toString(second))) {
                executors.add(new SparkExecutor("id" + second, "host", 2));
            }
            assertEquals(
                    second == start,
                    registration.isComplete(executors, Duration.ofSeconds(second)),
                    "second " + second);
        }
    }
}
