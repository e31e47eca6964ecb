<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.ironwright</groupId>
    <artifactId>ironwright</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ironwright-system-tests</artifactId>
  <name>Ironwright system tests</name>
  <description>Tests that start servers, processes or builds</description>

  <properties>
    <!-- The other files that the tests read; see config/test-inputs. -->
    <tests.inputs>. :!docs :!README.md :!config/*.txt :!launcher/benchmarks/README.md :!launcher/benchmarks/*.svg :!*/src/test/*</tests.inputs>
    <!-- Many tests wait for other processes. -->
    <tests.forks>1.5C</tests.forks>
    <!-- Window tests run on the headless platform, as in workbench-ui. -->
    <tests.jvm>-ea -Dglass.platform=Unpainted -Djavafx.animation.pulse=240 -Dprism.order=sw -Djava.awt.headless=true --enable-native-access=ALL-UNNAMED</tests.jvm>
    <!-- Not released. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <extended.jvm>${optimizing.jvm}</extended.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-launcher</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-launcher</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The reference explorer and the source generator. -->
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-explorer</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-workbench-ui</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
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
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Lettuce must use the same version of Netty as the servers. -->
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${lettuce.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-resolver-dns</artifactId>
      <version>${netty.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
