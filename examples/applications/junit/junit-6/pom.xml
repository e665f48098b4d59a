<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>junit</artifactId><version>1</version></parent>
  <!-- A project with JUnit 6. -->
  <artifactId>junit-6</artifactId>

  <properties><junit.major>6</junit.major></properties>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
