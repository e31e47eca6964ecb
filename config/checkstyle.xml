<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Size limits and project rules. Spotless checks the formatting. -->
<module name="Checker">
  <module name="RegexpMultiline">
    <property name="format" value="///.*\n[ \t]*// "/>
    <property name="message" value="The formatter split this doc comment. Wrap it at 95 columns."/>
  </module>

  <module name="RegexpSingleline">
    <property name="id" value="TestName"/>
    <property name="format" value="^\s*@(Test|ParameterizedTest|ArchTest)\b"/>
    <property name="message" value="Surefire will not run this test. End the class name with Test."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="TestName"/>
    <property name="files" value="[\\/](src.main[\\/].*|Test\w*|\w*(Test|Tests|TestCase))\.java$"/>
  </module>

  <module name="RegexpSingleline">
    <property name="id" value="StandardOutput"/>
    <property name="format" value="^(?!\s*(//|\*)).*\bSystem\.out\b"/>
    <property name="message" value="Only an entry point may print. Return a value or notify a listener."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="StandardOutput"/>
    <property name="files" value="[\\/]((launcher|benchmarks).src[\\/]|src.test[\\/]|runtime.(Server|Benchmark)\.java)"/>
  </module>

  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
  </module>
  <!-- These constructors are released API. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="ParameterNumber"/>
    <property name="files" value="(explorer.Census|parts.Readme|steps.HostCode|runtime.ClusterConfiguration|ironkv.Bounds|ironrsl.(IronRsl|Parameters)|raftservice.Parameters)\.java"/>
  </module>
</module>
