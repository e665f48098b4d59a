<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file><source>src/main/archive/quorate</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>src/main/archive/quorate.cmd</source><outputDirectory>bin</outputDirectory><lineEnding>crlf</lineEnding></file>
    <file><source>../../LICENSE</source></file>
    <file><source>src/main/archive/NOTICE</source></file>
  </files>
  <fileSets>
    <fileSet><directory>src/main/archive/licenses</directory><outputDirectory>licenses</outputDirectory></fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode></dependencySet>
  </dependencySets>
</assembly>
