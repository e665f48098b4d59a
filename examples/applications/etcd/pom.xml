<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>etcd</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- tools/scripts/etcd installs etcd and Kubernetes, and runs these tests. -->
    <excludedGroups>programs,measurement</excludedGroups>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>1.85.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.2.22.Final</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId><version>0.11.0</version></dependency>
    <!-- Only for its generated messages and stubs, so that the build needs no protoc. -->
    <dependency>
      <groupId>io.etcd</groupId><artifactId>jetcd-grpc</artifactId><version>0.8.7</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><version>0.11.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.3.0</version><scope>test</scope></dependency>
  </dependencies>

  <!-- The phase package puts the server and its libraries into target/app. -->
  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
        <configuration>
          <!-- The tests' nodes use this public value instead of the secret in your home directory. -->
          <environmentVariables><QUORATE_SECRET>AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=</QUORATE_SECRET></environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
        <configuration><outputDirectory>target/app</outputDirectory></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <configuration><includeScope>runtime</includeScope><outputDirectory>target/app</outputDirectory></configuration>
        <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
