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

  <artifactId>ironwright-protocols</artifactId>
  <name>Ironwright protocols</name>
  <description>The language for writing distributed protocols as Java records</description>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- The generator copies these sources into its projects. -->
      <resource>
        <directory>src/main/java</directory>
        <includes>
          <include>**/internal/collect/*.java</include>
        </includes>
      </resource>
      <!-- Code completion reads these sources, and the generator copies some of them. -->
      <resource>
        <directory>src/main/java</directory>
        <targetPath>META-INF/ironwright/sources</targetPath>
        <includes>
          <include>dev/ironwright/protocols/*.java</include>
          <include>dev/ironwright/protocols/history/*.java</include>
          <include>dev/ironwright/protocols/model/Exact.java</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
