<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>platforms</artifactId><version>1</version></parent>
  <!-- The nodes for the client. quorate-client comes first, so that Maven takes spi from it, without Guice. -->
  <artifactId>client-cluster</artifactId>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId><version>0.11.0</version></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId><version>0.11.0</version></dependency>
    <dependency><groupId>io.quorate.applications</groupId><artifactId>client</artifactId><version>1</version></dependency>
  </dependencies>
</project>
