package dev.ironwright.launcher.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;

class ClusterProcessTest {

    @Test
    void theClassPathIsValidOnWindowsAndIncludesTheHadoopConfiguration() throws IOException {
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            var spark = windows.getPath("C:\\spark");
            assertEquals(
                    List.of(
                            "C:\\spark\\ironwright\\ironwright-cluster.jar",
                            "C:\\spark\\jars\\*",
                            "C:\\conf"),
                    ClusterProcess.classPath(spark, Map.of("HADOOP_CONF_DIR", "C:\\conf")));
            assertEquals(2, ClusterProcess.classPath(spark, Map.of()).size());
        }
    }
}
