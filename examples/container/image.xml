<?xml version="1.0" encoding="UTF-8"?>
<!-- The files of the container image: examples/target/image. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>image</id>
  <formats><format>dir</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <files>
    <file><source>container/quorate</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><lineEnding>lf</lineEnding></file>
    <file><source>container/archive-classes</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><lineEnding>lf</lineEnding></file>
    <file><source>container/is-ready</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><lineEnding>lf</lineEnding></file>
    <file><source>container/dns.security</source><fileMode>0644</fileMode></file>
    <file><source>../LICENSE</source><fileMode>0644</fileMode></file>
  </files>
  <dependencySets>
    <dependencySet><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></dependencySet>
  </dependencySets>
</assembly>
