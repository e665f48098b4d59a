<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- A service with protobuf messages and its own RocksDB. docs/porting.md explains it. -->
  <groupId>io.quorate.applications</groupId>
  <artifactId>metadata</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <protobuf.version>4.36.2</protobuf.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-starter</artifactId><version>0.11.0</version></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>11.8.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
    <dependency><groupId>io.quorate</groupId><artifactId>quorate-testkit</artifactId><version>0.11.0</version><scope>test</scope></dependency>
    <dependency>
      <groupId>io.quorate</groupId><artifactId>quorate-cli</artifactId><version>0.11.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>3.10.3</version>
        <configuration><protocVersion>${protobuf.version}</protocVersion></configuration>
        <executions><execution><goals><goal>generate</goal></goals></execution></executions>
      </plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
        <configuration>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <!-- StoreContract tries a sample of its faults. -->
          <systemPropertyVariables><tests.level>verify</tests.level></systemPropertyVariables>
          <!-- The tests' nodes use this public value instead of the secret in your home directory. -->
          <environmentVariables><QUORATE_SECRET>AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=</QUORATE_SECRET></environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
