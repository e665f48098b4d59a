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
  <artifactId>quorate-coordination-client</artifactId>
  <name>Quorate coordination client</name>
  <description>One dependency for clients of locks, leadership, counters and maps, without the modules of a node.</description>
  <properties><module.name>io.quorate.coordination.client</module.name></properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-coordination</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- A method of Coordination takes a Config. Without that class, frameworks such as Spring cannot list the methods. -->
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- CoordinationClientArtifactTest runs a program with exactly this class path. -->
            <id>application-class-path</id>
            <phase>process-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/application-class-path.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
