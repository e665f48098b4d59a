<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.quorate.applications</groupId><artifactId>platforms</artifactId><version>1</version></parent>
  <!-- The application modular on the class path, with the first version of Netty 4.2 except for epoll. -->
  <artifactId>netty-older</artifactId>

  <dependencies>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>4.2.0.Final</version></dependency>
    <dependency><groupId>io.quorate.applications</groupId><artifactId>modular</artifactId><version>1</version></dependency>
  </dependencies>
</project>
