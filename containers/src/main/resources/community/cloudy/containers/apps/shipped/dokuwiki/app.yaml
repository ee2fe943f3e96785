id: dokuwiki
version: "2026.07.14-2"
released: "2026-12-27"
title:
  ca: "DokuWiki"
  es: "DokuWiki"
  en: "DokuWiki"
tagline:
  ca: "Una wiki que escriu tothom"
  es: "Una wiki que escriben todos"
  en: "A wiki that everybody writes"
description:
  ca: "Pàgines que s'editen al navegador, sense base de dades. Tothom llegeix, i escriu qui l'administrador hi afegeix."
  es: "Páginas que se editan en el navegador, sin base de datos. Todos leen, y escribe quien el administrador añade."
  en: "Pages that are edited in the browser, without a database. Everybody reads, and the people whom the administrator adds write."
icon: icon.svg
category: documents
licence: GPL-2.0-only
homepage: https://www.dokuwiki.org/
architectures: [amd64, arm64]
memory: 256m
disk: 1g
multi_instance: true
healthy_within: 3m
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
    default: "DokuWiki"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8020"
  - name: ADMIN_USER
    type: string
    label:
      ca: "Nom de l'administrador"
      es: "Nombre del administrador"
      en: "Administrator's name"
    default: "admin"
    required: true
    max_length: 32
    pattern: "[a-z][a-z0-9_-]*"
  - name: ADMIN_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de l'administrador"
      es: "Contraseña del administrador"
      en: "Administrator's password"
    length: 20
announces:
  - service: app
    type: wiki
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, proxy, mail, timezone]
version_check:
  service: app
  command: [cat, /var/www/html/VERSION]
  at_least: "2026.07.14"
actions:
  - id: reset-admin
    label:
      ca: "Restableix la contrasenya de l'administrador"
      es: "Restablecer la contraseña del administrador"
      en: "Reset the administrator's password"
    service: app
    command: [/cloudy/start.sh, reset-admin]
    applies: [ADMIN_USER, ADMIN_PASSWORD]
failover:
  reads:
    - POST /* from do=login
    - POST /*?do=login
  writes:
    - GET /*?do=edit
    - GET /*?do=revert
    - GET /*?delete=*
  ignore:
    - data/data/cache/*
    - data/data/index/*
    - data/data/locks/*
    - data/data/log/*
    - data/data/tmp/*
    - data/data/meta/*.meta
    - data/data/meta/*.indexed
    - data/data/meta/*.trimmed
