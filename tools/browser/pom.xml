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
  <artifactId>quorate-browser</artifactId>
  <name>Quorate in the browser</name>
  <properties>
    <module.name>io.quorate.browser</module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-transport-tcp</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-omnipaxos</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-raft</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-leader-election-ble</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-storage-file</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><scope>runtime</scope></dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
      <!-- AssertJ brings another version. -->
      <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
