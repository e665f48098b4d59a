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
  <artifactId>quorate-cli</artifactId>
  <name>Quorate command line</name>
  <properties>
    <module.name>io.quorate.cli</module.name>
    <tests.per-core>2</tests.per-core>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-coordination</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-transport-tcp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-storage-file</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-omnipaxos</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-protocol-raft</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-leader-election-ble</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-test-support</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The installation for operators, without sources: quorate-cli-VERSION.tar.gz. -->
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/main/archive/archive.xml</descriptor></descriptors>
              <appendAssemblyId>false</appendAssemblyId>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration><excludes><exclude>**/ArchiveTest.java</exclude></excludes></configuration>
          </execution>
          <execution>
            <!-- Unpacks the archive and runs it, so it needs the phase after package. -->
            <id>archive</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration><includes><include>**/ArchiveTest.java</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
