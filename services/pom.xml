<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>community.cloudy</groupId>
    <artifactId>cloudy</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>cloudy-services</artifactId>
  <packaging>pom</packaging>
  <name>Cloudy: services</name>
  <description>The modules that come with Cloudy.</description>

  <!-- From here on packaging/list-modules writes this file. -->
  <modules>
    <module>bind</module>
    <module>copies</module>
    <module>graphs</module>
    <module>images</module>
    <module>peerstreamer</module>
    <module>relay</module>
    <module>squid</module>
    <module>standin</module>
    <module>syncthing</module>
    <module>time</module>
    <module>watch</module>
    <module>web</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-bind</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-copies</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-graphs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-images</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-peerstreamer</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-relay</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-squid</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-standin</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-syncthing</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-time</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-watch</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>community.cloudy</groupId>
      <artifactId>cloudy-services-web</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
