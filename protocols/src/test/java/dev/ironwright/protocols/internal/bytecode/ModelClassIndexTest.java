package dev.ironwright.protocols.internal.bytecode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Protocol;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/// Indexes a small model whose classes are spread over several packages, a folder and a jar.
class ModelClassIndexTest {

    private static final Map<String, String> SOURCES =
            Map.of(
                    "shop.Orders",
                    """
                    @Orders.Server(Recovery.class)
                    public class Orders extends base.Base {
                        @interface Server { Class<?> value(); }
                        record Unused() {}
                        java.util.List<types.Item> items;
                        int total() { return util.Sums.sum() + lib.Tax.rate(); }
                        Object missing() { return new util.Deleted(); }
                    }
                    """,
                    "shop.Unrelated",
                    "class Unrelated {} class Recovery {}",
                    "base.Base",
                    "public class Base { interface Inherited {} }",
                    "types.Item",
                    "public class Item {}",
                    "util.Deleted",
                    "public class Deleted {}",
                    "util.Sums",
                    "public class Sums { public static int sum() { return 1; } }",
                    "lib.Tax",
                    "public class Tax { public static int rate() { return com.google.tax.Rates.VAT;"
                            + " } }",
                    "com.google.tax.Rates",
                    "public class Rates { public static int VAT = 19; }");

    private static URLClassLoader loader;
    private static Class<?> protocol;

    private final ModelClassIndex index = new ModelClassIndex(protocol);

    @BeforeAll
    static void buildModel(@TempDir Path folder) throws IOException, ClassNotFoundException {
        var classes = folder.resolve("classes");
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        for (var source : SOURCES.entrySet()) {
            var name = source.getKey();
            var header = "package " + name.substring(0, name.lastIndexOf('.')) + ";";
            var file = folder.resolve(name.substring(name.lastIndexOf('.') + 1) + ".java");
            arguments.add(Files.writeString(file, header + source.getValue()).toString());
        }
        run("javac", arguments.toArray(String[]::new));
        var jar = folder.resolve("library.jar");
        var root = classes.toString();
        run("jar", "cf", jar.toString(), "-C", root, "lib", "-C", root, "com");
        for (var name : List.of("lib/Tax", "com/google/tax/Rates", "util/Deleted")) {
            Files.delete(classes.resolve(name + ".class"));
        }
        loader =
                new URLClassLoader(
                        new URL[] {classes.toUri().toURL(), jar.toUri().toURL()},
                        Protocol.class.getClassLoader());
        protocol = loader.loadClass("shop.Orders");
    }

    private static void run(String tool, String... arguments) {
        assertEquals(
                0,
                ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    @AfterAll
    static void closeLoader() throws IOException {
        loader.close();
    }

    private Set<String> reachable() {
        return index.reachableFrom(List.of("shop/Orders")).stream()
                .map(file -> file.thisClass().asInternalName())
                .collect(Collectors.toSet());
    }

    @Test
    void nestedAndInheritedClassesAreReachable() {
        assertTrue(
                reachable()
                        .containsAll(
                                Set.of("shop/Orders$Unused", "base/Base", "base/Base$Inherited")));
    }

    @Test
    void helpersInOtherPackagesAndInJarsAreReachable() {
        assertTrue(reachable().containsAll(Set.of("util/Sums", "lib/Tax")));
    }

    @Test
    void classNamedOnlyInGenericSignatureIsReachable() {
        assertTrue(reachable().contains("types/Item"));
    }

    @Test
    void classNamedOnlyInAnnotationIsReferencedButNotReachable() {
        var file = ClassFiles.parse(protocol).orElseThrow();
        assertTrue(ClassFiles.referencedClasses(file).contains("shop/Recovery"));
        assertFalse(reachable().contains("shop/Recovery"));
    }

    @Test
    void unreferencedClassesAndJdkClassesAreNotReachable() {
        assertFalse(reachable().contains("shop/Unrelated"));
        assertFalse(reachable().contains("java/lang/Object"));
    }

    @Test
    void classDefinedByTheModelLoaderIsModelCodeEvenInALibraryPackage() {
        assertTrue(ModelClassIndex.isKnownLibrary("com/google/tax/Rates"));
        assertTrue(reachable().contains("com/google/tax/Rates"));
    }

    @Test
    void missingClassFileIsSkippedAndReported() {
        assertTrue(index.classFile("shop/Orders").isPresent());
        assertFalse(index.hasMissingClassFiles());
        assertFalse(reachable().contains("util/Deleted"));
        assertTrue(index.hasMissingClassFiles());
        assertTrue(index.load("util/Deleted").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java/util/List",
                "[Lshop/Orders;",
                "com/google/common/collect/ImmutableList",
                "org/pcollections/PMap",
                "dev/ironwright/protocols/Setup"
            })
    void classesThatIronwrightProvidesAreNotModelClasses(String name) {
        assertFalse(index.isModelClass(name));
    }

    @Test
    void sharedClassPathTreatsOwnPackageSamplesAndUnknownLibrariesAsModelCode() {
        var shared = new ModelClassIndex(ModelClassIndexTest.class);
        assertTrue(shared.isModelClass(ClassFiles.internalName(StackEffect.class)));
        assertTrue(shared.isModelClass("dev/ironwright/samples/raft/Raft"));
        assertTrue(shared.isModelClass("org/example/Helper"));
        assertFalse(shared.isModelClass(ClassFiles.internalName(Protocol.class)));
        assertFalse(shared.isModelClass(ClassFiles.internalName(Test.class)));
    }

    @Test
    void isInPackageIncludesSubpackagesExceptForTheUnnamedPackage() {
        assertTrue(ModelClassIndex.isInPackage("shop/cart/Line", "shop"));
        assertFalse(ModelClassIndex.isInPackage("shopping.Line", "shop"));
        assertTrue(ModelClassIndex.isInPackage("Orders$Line", ""));
        assertFalse(ModelClassIndex.isInPackage("shop/Orders", ""));
    }
}
