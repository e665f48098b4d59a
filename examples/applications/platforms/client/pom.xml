<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>platforms</artifactId><version>1</version></parent>
  <!-- A module that requires io.quorate.client, and nothing else. -->
  <artifactId>client</artifactId>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId><version>0.11.0</version></dependency>
  </dependencies>
</project>
