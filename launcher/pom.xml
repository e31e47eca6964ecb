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

  <artifactId>ironwright-launcher</artifactId>
  <name>Ironwright launcher</name>
  <description>The command line of Ironwright</description>

  <properties>
    <!-- The other files that the tests read; see config/test-inputs. -->
    <tests.inputs>. :!docs :!README.md :!config/*.txt :!launcher/benchmarks/README.md :!launcher/benchmarks/*.svg</tests.inputs>
    <!-- No library: it is released as a package, see ./ironwright package. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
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
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-samples</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-workbench-ui</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Test helpers for the system tests. -->
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <!-- Maven resolves this jar even if tests are skipped. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- What ./ironwright starts. Only that script writes it, because it must know the sources of each jar. -->
      <id>assembly</id>
      <properties>
        <assembly>${project.basedir}/target/ironwright</assembly>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <outputDirectory>${assembly}/lib</outputDirectory>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries</id>
                <phase>package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <outputDirectory>${assembly}/lib</outputDirectory>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>org.openjfx</excludeGroupIds>
                </configuration>
              </execution>
              <!-- For the projects that `new` creates; the other libraries are in lib. -->
              <execution>
                <id>junit</id>
                <phase>package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <outputDirectory>${assembly}/maven</outputDirectory>
                  <includeArtifactIds>ironwright-junit</includeArtifactIds>
                </configuration>
              </execution>
              <execution>
                <id>javafx</id>
                <phase>package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <outputDirectory>${assembly}/javafx</outputDirectory>
                  <includeScope>runtime</includeScope>
                  <includeGroupIds>org.openjfx</includeGroupIds>
                  <!-- The jars without a classifier are empty. -->
                  <includeClassifiers>linux,linux-aarch64,mac,mac-aarch64,win</includeClassifiers>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
