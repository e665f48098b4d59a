<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>quorate-protocol-raft</artifactId>
  <name>Quorate Raft</name>
  <properties>
    <module.name>io.quorate.raft</module.name>
    <simulator.seeds>${tests.search-seeds}</simulator.seeds>
    <!-- Always compiled, because system-tests uses the model. -->
    <maven.test.skip>false</maven.test.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-spi</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-test-support</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource><directory>src/test/resources</directory></testResource>
      <testResource><directory>${licence.directory}</directory></testResource>
    </testResources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The model of the protocol, for the simulations in system-tests. -->
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><excludes><exclude>logback-test.xml</exclude></excludes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
