<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>quorate-transport-tcp</artifactId>
  <name>Quorate TCP transport</name>
  <properties>
    <module.name>io.quorate.transport.tcp</module.name>
    <simulator.seeds>${tests.search-seeds}</simulator.seeds>
    <!-- Only the optimizing JIT compiler uses the processor's instructions for the ciphers of TLS. -->
    <tests.jvm>${tests.optimizing-jvm}</tests.jvm>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-spi</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <!-- Epoll needs fewer system calls than the selectors of the JDK, which are used on systems without it. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
