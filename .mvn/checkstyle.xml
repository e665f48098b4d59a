<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The limits that CONTRIBUTING.md describes. -->
<module name="Checker">
  <property name="fileExtensions" value="java"/>
  <!-- Only an alarm: a file is split when it gets a second job, whatever its length. -->
  <module name="FileLength"><property name="max" value="800"/></module>
  <module name="RegexpSingleline">
    <property name="id" value="SleepInTest"/>
    <property name="format" value="Thread\.sleep\("/>
    <property name="message" value="A test does not sleep: use virtual time in the simulator, or wait for a condition."/>
  </module>
  <!-- That rule is only for tests. The contracts of the testkit are tests, although they are main sources. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="SleepInTest"/>
    <property name="files" value="src.main.java.(?!io.quorate.testkit.contract)"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="ObjectInputStream|readClassAndObject|JavaSerializer|FieldSerializer"/>
    <property name="message" value="No object deserialization: write an explicit, bounds-checked reader."/>
  </module>
  <module name="TreeWalker">
    <module name="MethodLength"><property name="max" value="60"/></module>
    <!-- Not for constructors: a constructor names everything that its class uses. -->
    <module name="ParameterNumber">
      <property name="tokens" value="METHOD_DEF"/>
      <property name="max" value="5"/>
      <property name="ignoreAnnotatedBy" value="ParameterizedTest"/>
    </module>
    <!-- A switch is a table, and counts once. -->
    <module name="CyclomaticComplexity">
      <property name="max" value="10"/>
      <property name="switchBlockAsSingleDecisionPoint" value="true"/>
    </module>
    <module name="MissingJavadocType"><property name="scope" value="public"/></module>
    <module name="AvoidStarImport"/>
    <module name="EmptyCatchBlock"/>
    <module name="SuppressWarnings"/>
    <module name="IllegalType"><property name="illegalClassNames" value="java.util.Vector, java.util.Hashtable, java.util.Stack"/></module>
  </module>
</module>
