id: notes
version: "1.0-1"
title: {en: Notes}
tagline: {en: Keeps lines of text}
description: {en: The app of the boot test.}
category: documents
licence: MIT
homepage: https://notes.example.org/
architectures: [amd64]
memory: 32m
disk: 1m
fields:
  - {name: HTTP_PORT, type: port, label: {en: Port}, default: "8081"}
announces:
  - {service: web, type: web, name: Notes, port: HTTP_PORT, path: /}
