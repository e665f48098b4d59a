<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- The testkit in projects with JUnit 4, 5 and 6, and with TestNG. The build fails if a project runs no test. -->
  <groupId>io.quorate.applications</groupId>
  <artifactId>junit</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>junit-4</module>
    <module>junit-5</module>
    <module>junit-6</module>
    <module>testng</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <test.class>JUnitJupiterTest</test.class>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.quorate</groupId><artifactId>quorate-bom</artifactId><version>0.11.0</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId></dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../src/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration><testIncludes><include>**/Counter.java</include><include>**/${test.class}.java</include></testIncludes></configuration>
      </plugin>
      <plugin>
        <!-- This version chooses only one of JUnit 4, TestNG and the JUnit Platform, by the jars on the class path. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <failIfNoTests>true</failIfNoTests>
          <systemPropertyVariables><junit.major>${junit.major}</junit.major></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
