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
  <artifactId>quorate-coordination</artifactId>
  <name>Quorate coordination</name>
  <properties><module.name>io.quorate.coordination</module.name></properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- The default modules of Coordination.start. -->
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-transport-tcp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-storage-file</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-omnipaxos</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-leader-election-ble</artifactId><scope>runtime</scope></dependency>
    <!-- Only applications with ShedLock need it, and these have it already. -->
    <dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
