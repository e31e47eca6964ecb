<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.ironwright</groupId>
    <artifactId>ironwright</artifactId>
    <version>0.6.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>ironwright-workbench-ui</artifactId>
  <name>Ironwright workbench</name>
  <description>The desktop window of Ironwright</description>

  <properties>
    <!-- The other files that the tests read; see config/test-inputs. -->
    <tests.inputs>course samples :!*/src/test/*</tests.inputs>
    <!-- No library: it is released as a package, see ./ironwright package. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <fonts.inter.version>4.1</fonts.inter.version>
    <fonts.mono.version>2.304</fonts.mono.version>
    <!-- Windows leave more behind than other tests. -->
    <tests.collector>-XX:+UseParallelGC</tests.collector>
    <!-- JavaFX's own headless platform: no display and no packages needed, and more frames a second than one shows. -->
    <tests.jvm>-ea -Dglass.platform=Unpainted -Djavafx.animation.pulse=240 -Dprism.order=sw -Djava.awt.headless=true --enable-native-access=ALL-UNNAMED</tests.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-protocols</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-loader</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-generator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-mutator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-explorer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-invariants</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-diagrams</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-base</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-graphics</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-controls</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.mkpaz</groupId>
      <artifactId>atlantafx-base</artifactId>
    </dependency>
    <dependency>
      <groupId>org.fxmisc.richtext</groupId>
      <artifactId>richtextfx</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kordamp.ikonli</groupId>
      <artifactId>ikonli-javafx</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kordamp.ikonli</groupId>
      <artifactId>ikonli-feather-pack</artifactId>
    </dependency>
    <!-- The manual is written as Markdown. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
    </dependency>
    <!-- Fonts alone: TrueType and OpenType files under the SIL Open Font License 1.1. -->
    <dependency>
      <groupId>com.formdev</groupId>
      <artifactId>flatlaf-fonts-inter</artifactId>
      <version>${fonts.inter.version}</version>
    </dependency>
    <dependency>
      <groupId>com.formdev</groupId>
      <artifactId>flatlaf-fonts-jetbrains-mono</artifactId>
      <version>${fonts.mono.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-samples</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>../docs</directory>
        <targetPath>dev/ironwright/workbench/manual/pages</targetPath>
        <excludes>
          <exclude>internals/**</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>../samples/tutorial</directory>
        <targetPath>dev/ironwright/workbench/tutorial</targetPath>
        <includes>
          <include>Failover.java</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- The window driver, for system tests that also need the launcher. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven resolves this jar even if tests are skipped. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
