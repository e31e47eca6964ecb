<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>protocol</groupId>
  <artifactId>{{artifact}}</artifactId>
  <version>1.0-SNAPSHOT</version>

  <properties>
    <ironwright.version>{{version}}</ironwright.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <repositories>
    <!-- Ironwright's libraries are in the root folder of the build, which contains .mvn. -->
    <repository>
      <id>ironwright</id>
      <url>file://${maven.multiModuleProjectDirectory}/maven-repository</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-protocols</artifactId>
      <version>${ironwright.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ironwright</groupId>
      <artifactId>ironwright-junit</artifactId>
      <version>${ironwright.version}</version>
      <scope>test</scope>
    </dependency>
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
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- The checker stores states off-heap, and reports where a model throws. The other
               options limit JIT compilation, which competes with a search for cores. -->
          <argLine>
            --enable-native-access=ALL-UNNAMED -XX:-OmitStackTraceInFastThrow
            -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=1800
            -XX:Tier4CompileThreshold=45000 -XX:Tier4BackEdgeThreshold=400000
            -XX:InlineSmallCode=500 -XX:FreqInlineSize=80 -XX:LoopUnrollLimit=0 -XX:LoopOptsCount=5
            -XX:-UseSuperWord -XX:-LoopUnswitching -XX:-PartialPeelLoop
          </argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
