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
  <artifactId>quorate-starter</artifactId>
  <name>Quorate starter</name>
  <description>One dependency for applications: the runtime, the client, both protocols, the TCP transport and the file storage.</description>
  <properties><module.name>io.quorate.starter</module.name></properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-transport-tcp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-storage-file</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-omnipaxos</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-leader-election-ble</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-raft</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Maven Central requires a jar with Javadoc, even if there are no classes. -->
      <id>release</id>
      <properties><maven.javadoc.skip>true</maven.javadoc.skip></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution><id>javadoc</id><goals><goal>jar</goal></goals><configuration><classifier>javadoc</classifier></configuration></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
