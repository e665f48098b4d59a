<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>platforms</artifactId><version>1</version></parent>
  <!-- A module that requires io.quorate, and nothing else. -->
  <artifactId>modular</artifactId>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId><version>0.11.0</version></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><version>0.11.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
  </dependencies>
</project>
