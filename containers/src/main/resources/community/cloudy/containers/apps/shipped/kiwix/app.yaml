id: kiwix
version: "3.8.2-3"
released: "2026-12-27"
title:
  ca: "Biblioteca sense Internet"
  es: "Biblioteca sin Internet"
  en: "Offline library"
tagline:
  ca: "La Viquipèdia i molts llibres, encara que l'enllaç caigui"
  es: "Wikipedia y muchos libros, aunque caiga el enlace"
  en: "Wikipedia and many books, even while the uplink is down"
description:
  ca: "Serveix fitxers ZIM de Kiwix: enciclopèdies, cursos, manuals. Es baixen de les adreces que indiqueu, o es desen al volum books."
  es: "Sirve ficheros ZIM de Kiwix: enciclopedias, cursos, manuales. Se bajan de las direcciones que indique, o se guardan en el volumen books."
  en: "Serves Kiwix's ZIM files: encyclopedias, courses, manuals. They are fetched from the addresses you give, or put into the volume books."
icon: icon.svg
category: documents
licence: GPL-3.0-or-later
homepage: https://kiwix.org/
architectures: [amd64, arm64, armhf]
memory: 512m
disk: 20g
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
    default: "Library"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8095"
  - name: BOOKS
    type: string
    label:
      ca: "Adreces dels llibres"
      es: "Direcciones de los libros"
      en: "Addresses of the books"
    help:
      ca: "Fitxers .zim de library.kiwix.org, separats per espais."
      es: "Ficheros .zim de library.kiwix.org, separados por espacios."
      en: "Files .zim from library.kiwix.org, with spaces between them."
    default: ""
    max_length: 1000
    pattern: "(https?://[A-Za-z0-9.:/_~%+-]+\\.zim( |$))*"
announces:
  - service: library
    type: library
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: [books]
version_check:
  service: library
  command: [kiwix-serve, --version]
  at_least: "3.8.2"
