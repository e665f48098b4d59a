<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>quorate-spring-boot-starter</artifactId>
  <name>Quorate starter for Spring Boot</name>
  <description>Starts a replica or a client in Spring Boot 3.5 and 4, with health, metrics and locks for scheduled tasks.</description>
  <properties>
    <module.name>io.quorate.spring</module.name>
    <!-- The module is compiled against the oldest version that it supports. An application chooses its own. -->
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId><version>${micrometer.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-metrics-micrometer</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${spring-boot.version}</version></dependency>

    <!-- The starter uses these if the application has them. -->
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-coordination</artifactId><optional>true</optional></dependency>
    <dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-core</artifactId><optional>true</optional></dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-spring</artifactId><version>${shedlock.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>org.springframework</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>${spring-boot.version}</version><optional>true</optional></dependency>
    <!-- Spring Boot 4 has moved the health classes here. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot-4.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The compiler needs the annotations of the health classes. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.21</version><scope>provided</scope></dependency>

    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${spring-boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.4</version><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
