id: wordpress
version: "7.1.5-1"
released: "2026-12-31"
title:
  ca: "WordPress"
  es: "WordPress"
  en: "WordPress"
tagline:
  ca: "Una web o un blog que s'edita al navegador"
  es: "Una web o un blog que se edita en el navegador"
  en: "A site or a blog, edited in the browser"
description:
  ca: "El creador de webs més utilitzat: pàgines, notícies i imatges, amb molts temes i extensions. L'administrador entra per /wp-admin."
  es: "El creador de webs más usado: páginas, noticias e imágenes, con muchos temas y extensiones. El administrador entra por /wp-admin."
  en: "The most widely used site builder: pages, news and pictures, with many themes and plugins. The administrator signs in at /wp-admin."
icon: icon.svg
category: web
licence: GPL-2.0-or-later
homepage: https://wordpress.org/
architectures: [amd64, arm64]
memory: 512m
disk: 2g
multi_instance: true
healthy_within: 10m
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
    default: "WordPress"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8087"
  - name: DB_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de la base de dades"
      es: "Contraseña de la base de datos"
      en: "Database password"
    into: env
  - name: DB_ROOT_PASSWORD
    type: secret
    label:
      ca: "Contrasenya mestra de la base de dades"
      es: "Contraseña maestra de la base de datos"
      en: "Database root password"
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
  - name: ADMIN_EMAIL
    type: string
    label:
      ca: "Adreça electrònica de l'administrador"
      es: "Correo electrónico del administrador"
      en: "Administrator's e-mail address"
    max_length: 100
    default: ""
    pattern: "([A-Za-z0-9._+-]+@[A-Za-z0-9.-]+)?"
announces:
  - service: app
    type: wordpress
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, ca, dns, mail, timezone]
fixed: [DB_PASSWORD, DB_ROOT_PASSWORD]
supported_from: "7.1"
advisories:
  - {id: CVE-2026-119977, fixed_in: "7.1.4"}
version_check:
  service: app
  command: [apache2-cloudy, version]
  at_least: "7.1.5"
actions:
  - id: reset-admin
    label:
      ca: "Restableix la contrasenya de l'administrador"
      es: "Restablecer la contraseña del administrador"
      en: "Reset the administrator's password"
    service: app
    command: [apache2-cloudy, reset-admin]
    applies: [ADMIN_USER, ADMIN_PASSWORD, ADMIN_EMAIL]
failover:
  reads:
    - POST /wp-login.php
  writes:
    - GET /wp-admin/*?_wpnonce=*
    - GET /wp-admin/post-new.php
    - POST /wp-login.php?action=resetpass
    - POST /wp-login.php?action=register
  ignore:
    - site/wp-content/cache/*
    - site/wp-content/debug.log
  database:
    volume: db
    service: db
    command: [bash, /cloudy/digest.sh]
