<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>quorate-common</artifactId>
  <name>Quorate common parts</name>
  <description>The formats, messages and threads that the runtime and the client share. It has no API.</description>
  <properties>
    <module.name>io.quorate.common</module.name>
    <simulator.seeds>${tests.search-seeds}</simulator.seeds>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-spi</artifactId>
      <!-- Only plugins and the runtime need these. The client stays small without them. -->
      <exclusions>
        <exclusion><groupId>com.google.inject</groupId><artifactId>guice</artifactId></exclusion>
        <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
        <exclusion><groupId>jakarta.inject</groupId><artifactId>jakarta.inject-api</artifactId></exclusion>
        <exclusion><groupId>com.typesafe</groupId><artifactId>config</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Only for javac, which wants the modules that the module-info of spi offers to plugins. -->
    <dependency><groupId>com.google.inject</groupId><artifactId>guice</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
