package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Streams;

import dev.ironwright.protocols.loader.internal.source.ClassPath;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.Set;

import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

class LazyGuavaFileManagerTest {

    @ParameterizedTest
    @CsvSource({
        "dev.ironwright.protocols, false",
        "org.pcollections, false",
        "com.google.common.collect, false",
        "com.google.thirdparty.publicsuffix, false",
        "com, true"
    })
    void listsTheSameClassesAsTheStandardFileManager(String packageName, boolean recurse)
            throws IOException {
        var classPath = ClassPath.modelLibraries();
        try (var standardFileManager =
                MemoryCompiler.systemCompiler().getStandardFileManager(null, null, null)) {
            standardFileManager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            var expectedNames = classNames(standardFileManager, packageName, recurse);
            var lazyFileManager = new LazyGuavaFileManager(standardFileManager, classPath);

            assertFalse(expectedNames.isEmpty());
            assertEquals(expectedNames, classNames(lazyFileManager, packageName, recurse));
        }
    }

    private static List<String> classNames(
            JavaFileManager fileManager, String packageName, boolean recurse) throws IOException {
        var location = StandardLocation.CLASS_PATH;
        var classFiles =
                fileManager.list(location, packageName, Set.of(JavaFileObject.Kind.CLASS), recurse);
        return Streams.stream(classFiles)
                .map(file -> fileManager.inferBinaryName(location, file))
                .toList();
    }
}
