<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>junit</artifactId><version>1</version></parent>
  <!-- A project with TestNG. -->
  <artifactId>testng</artifactId>

  <properties><test.class>TestNgTest</test.class></properties>

  <dependencies>
    <dependency><groupId>org.testng</groupId><artifactId>testng</artifactId><version>7.11.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
