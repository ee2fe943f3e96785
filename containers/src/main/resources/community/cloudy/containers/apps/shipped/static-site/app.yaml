id: static-site
version: "2.4.71-1"
released: "2026-12-31"
title:
  ca: "Web estàtica"
  es: "Web estática"
  en: "Static site"
tagline:
  ca: "Pàgines fetes, servides de pressa"
  es: "Páginas hechas, servidas deprisa"
  en: "Ready-made pages, served fast"
description:
  ca: "Serveix una carpeta de pàgines. S'hi pugen per WebDAV, a la mateixa adreça, amb nom i contrasenya: n'hi ha prou amb el gestor de fitxers."
  es: "Sirve una carpeta de páginas. Se suben por WebDAV, en la misma dirección, con nombre y contraseña: basta el gestor de archivos."
  en: "Serves a folder of pages. They are uploaded by WebDAV, at the same address, with a name and a password: a file manager will do."
icon: icon.svg
category: web
licence: Apache-2.0
homepage: https://httpd.apache.org/
architectures: [amd64, arm64, armhf]
memory: 64m
disk: 256m
multi_instance: true
healthy_within: 2m
fields:
  - name: APP_NAME
    type: string
    label:
      ca: "Nom a la xarxa"
      es: "Nombre en la red"
      en: "Name in the network"
    help:
      ca: "Així la veurà tota la comunitat."
      es: "Así la verá toda la comunidad."
      en: "This is what the whole community will see."
    default: "Web"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8090"
  - name: EDITOR_USER
    type: string
    label:
      ca: "Nom de qui hi puja pàgines"
      es: "Nombre de quien sube páginas"
      en: "Name of who uploads pages"
    default: "editor"
    required: true
    max_length: 32
    pattern: "[a-z][a-z0-9_-]*"
  - name: EDITOR_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de qui hi puja pàgines"
      es: "Contraseña de quien sube páginas"
      en: "Password of who uploads pages"
    length: 24
announces:
  - service: web
    type: web
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
supported_from: "2.4"
advisories:
  - {id: CVE-2026-93546, fixed_in: "2.4.69"}
version_check:
  service: web
  command: [httpd, -v]
  at_least: "2.4.71"
