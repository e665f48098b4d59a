<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>quorate-testkit</artifactId>
  <name>Quorate testkit</name>
  <properties>
    <module.name>io.quorate.testkit</module.name>
    <simulator.seeds>${tests.search-seeds}</simulator.seeds>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <!-- As a transitive dependency, JUnit would make Surefire skip a project's JUnit 4 and TestNG tests. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
