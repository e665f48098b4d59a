<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>junit</artifactId><version>1</version></parent>
  <!-- A project with JUnit 4. -->
  <artifactId>junit-4</artifactId>

  <properties><test.class>JUnit4Test</test.class></properties>

  <dependencies>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version><scope>test</scope></dependency>
    <!-- @start region=testkit -->
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-testkit</artifactId>
      <version>0.11.0</version>
      <scope>test</scope>
    </dependency>
    <!-- @end region=testkit -->
  </dependencies>
</project>
