package dev.ironwright.protocols.generator.parts;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates a project's `pom.xml`.
///
/// @param sourceTexts the project's sources, which determine its dependencies
/// @param serverMainClass the main class, if the project has a server
public record PomFile(
        MavenCoordinates coordinates,
        Collection<String> sourceTexts,
        Optional<String> serverMainClass) {

    String pomXml() {
        return pomXml(List.of("src/main/runtime"), RUNTIME_TESTS);
    }

    /// Returns the POM of an application that compiles an export in one of its subfolders.
    ///
    /// @param librarySources the Java sources of that export
    public static String ofApplication(
            String artifactId, Collection<String> librarySources, String libraryFolder) {
        var coordinates =
                new MavenCoordinates("service", artifactId, MavenCoordinates.DEFAULT_VERSION);
        return new PomFile(coordinates, librarySources, Optional.of("service.Main"))
                .pomXml(
                        List.of(
                                libraryFolder + "/src/main/java",
                                libraryFolder + "/src/main/runtime"),
                        "");
    }

    private String pomXml(List<String> addedSourceFolders, String testExecution) {
        var sources =
                addedSourceFolders.stream()
                        .map(it -> ("<source>" + it + "</source>").indent(16))
                        .collect(Collectors.joining());
        return POM_TEMPLATE
                .replace("@group@", coordinates.groupId())
                .replace("@artifact@", coordinates.artifactId())
                .replace("@version@", coordinates.version())
                .replace("@guava@\n", usesLibrary("com.google.common") ? GUAVA_DEPENDENCY : "")
                .replace(
                        "@pcollections@\n",
                        usesLibrary("org.pcollections") ? PCOLLECTIONS_DEPENDENCY : "")
                .replace("@runtime@\n", serverMainClass.isPresent() ? RUNTIME_DEPENDENCIES : "")
                .replace(
                        "@jar@\n",
                        serverMainClass
                                .map(mainClassName ->
                                        RUNNABLE_JAR_PLUGINS.replace("@server@", mainClassName))
                                .orElse(""))
                .replace("@sources@\n", sources)
                .replace("@tests@\n", testExecution);
    }

    private boolean usesLibrary(String packagePrefix) {
        // A string literal that starts with the package's name is not a use.
        // A pattern that starts with a literal is much faster to search for.
        var name = Pattern.quote(packagePrefix + ".");
        var usage = Pattern.compile(name + "(?<!\"" + name + ")");
        return sourceTexts.stream().anyMatch(sourceText -> usage.matcher(sourceText).find());
    }

    private static final String GUAVA_DEPENDENCY =
            """
                <!-- The model uses Guava's collections. -->
                <dependency>
                  <groupId>com.google.guava</groupId>
                  <artifactId>guava</artifactId>
                  <version>33.8.0-jre</version>
                </dependency>
            """;

    private static final String PCOLLECTIONS_DEPENDENCY =
            """
                <!-- The model uses persistent collections. -->
                <dependency>
                  <groupId>org.pcollections</groupId>
                  <artifactId>pcollections</artifactId>
                  <version>5.0.0</version>
                </dependency>
            """;

    public static final String NETTY_VERSION = "4.2.22.Final";

    private static final String RUNTIME_DEPENDENCIES =
            """
                <!-- Dependencies of dev.ironwright.runtime. -->
                <dependency>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-handler</artifactId>
                  <version>{netty}</version>
                </dependency>
                <dependency>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-classes-epoll</artifactId>
                  <version>{netty}</version>
                </dependency>
                <dependency>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-native-epoll</artifactId>
                  <version>{netty}</version>
                  <classifier>linux-x86_64</classifier>
                  <scope>runtime</scope>
                </dependency>
                <dependency>
                  <groupId>org.hdrhistogram</groupId>
                  <artifactId>HdrHistogram</artifactId>
                  <version>2.2.2</version>
                </dependency>
                <dependency>
                  <groupId>com.google.code.gson</groupId>
                  <artifactId>gson</artifactId>
                  <version>2.15.0</version>
                </dependency>
                <dependency>
                  <groupId>org.jspecify</groupId>
                  <artifactId>jspecify</artifactId>
                  <version>1.0.1</version>
                </dependency>
            """
                    .replace("{netty}", NETTY_VERSION);

    private static final String RUNNABLE_JAR_PLUGINS =
            """
                  <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>3.6.1</version>
                    <executions>
                      <execution>
                        <id>main-runtime</id>
                        <goals>
                          <goal>add-source</goal>
                        </goals>
                        <configuration>
                          <sources>
            @sources@
                          </sources>
                        </configuration>
                      </execution>
            @tests@
                    </executions>
                  </plugin>
                  <plugin>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                    <executions>
                      <execution>
                        <phase>package</phase>
                        <goals>
                          <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                          <includeScope>runtime</includeScope>
                          <outputDirectory>${project.build.directory}/lib</outputDirectory>
                        </configuration>
                      </execution>
                    </executions>
                  </plugin>
                  <plugin>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                    <configuration>
                      <archive>
                        <manifest>
                          <mainClass>@server@</mainClass>
                          <addClasspath>true</addClasspath>
                          <classpathPrefix>lib/</classpathPrefix>
                        </manifest>
                        <manifestEntries>
                          <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        </manifestEntries>
                      </archive>
                    </configuration>
                  </plugin>
            """;

    private static final String RUNTIME_TESTS =
            """
                      <execution>
                        <id>test-runtime</id>
                        <goals>
                          <goal>add-test-source</goal>
                        </goals>
                        <configuration>
                          <sources>
                            <source>src/test/runtime</source>
                          </sources>
                        </configuration>
                      </execution>
            """;

    private static final String POM_TEMPLATE =
            """
            <?xml version="1.0" encoding="UTF-8"?>
            <project xmlns="http://maven.apache.org/POM/4.0.0"
                     xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                     xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
              <modelVersion>4.0.0</modelVersion>

              <groupId>@group@</groupId>
              <artifactId>@artifact@</artifactId>
              <version>@version@</version>

              <properties>
                <maven.compiler.release>25</maven.compiler.release>
                <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
              </properties>

              <dependencies>
            @guava@
            @pcollections@
            @runtime@
                <dependency>
                  <groupId>org.junit.jupiter</groupId>
                  <artifactId>junit-jupiter</artifactId>
                  <version>6.1.3</version>
                  <scope>test</scope>
                </dependency>
              </dependencies>

              <build>
                <plugins>
                  <plugin>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                    <configuration>
                      <compilerArgs>
                        <arg>-Xlint:all</arg>
                      </compilerArgs>
                    </configuration>
                  </plugin>
                  <plugin>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                  </plugin>
            @jar@
                </plugins>
              </build>
            </project>
            """;
}
