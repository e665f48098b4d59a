<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>junit</artifactId><version>1</version></parent>
  <!-- A project with only the API of JUnit 5. -->
  <artifactId>junit-5</artifactId>

  <properties><junit.major>5</junit.major></properties>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>5.14.5</version><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
