id: nextcloud
version: "34.0.6-1"
released: "2026-12-31"
title:
  ca: "Nextcloud"
  es: "Nextcloud"
  en: "Nextcloud"
tagline:
  ca: "Fitxers, calendaris i contactes de casa"
  es: "Archivos, calendarios y contactos de casa"
  en: "Files, calendars and contacts at home"
description:
  ca: "Un núvol propi: desa i comparteix fitxers, calendaris i contactes amb la gent que triïs, des del navegador o des de les aplicacions."
  es: "Una nube propia: guarda y comparte archivos, calendarios y contactos con quien elijas, desde el navegador o desde las aplicaciones."
  en: "A cloud of your own: keep and share files, calendars and contacts with the people you choose, from the browser or the apps."
icon: icon.svg
category: files
licence: AGPL-3.0-or-later
homepage: https://nextcloud.com/
architectures: [amd64, arm64]
memory: 1g
disk: 3g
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
    default: "Nextcloud"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8080"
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
    length: 20
    label:
      ca: "Contrasenya de l'administrador"
      es: "Contraseña del administrador"
      en: "Administrator's password"
  - name: TRUSTED_DOMAINS
    type: string
    label:
      ca: "Altres noms"
      es: "Otros nombres"
      en: "Other names"
    help:
      ca: "Noms a més dels que li dona el node, separats per espais."
      es: "Nombres además de los que le da el nodo, separados por espacios."
      en: "Names besides those that the node gives it, with spaces between."
    default: ""
    max_length: 200
    pattern: "[A-Za-z0-9.:* -]*"
  - name: DB_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de la base de dades"
      es: "Contraseña de la base de datos"
      en: "Database password"
  - name: DB_ROOT_PASSWORD
    type: secret
    label:
      ca: "Contrasenya mestra de la base de dades"
      es: "Contraseña maestra de la base de datos"
      en: "Database root password"
announces:
  - service: app
    type: nextcloud
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: [cache]
needs: [url, proxy, ca, dns, mail, timezone]
fixed: [ADMIN_USER, DB_PASSWORD, DB_ROOT_PASSWORD]
end_of_life: "2027-06-30"
supported_from: "33"
version_check:
  service: app
  command: [curl, -fsS, "http://127.0.0.1:80/status.php"]
  at_least: "34.0.6"
upgrades:
  - {version: "30.0.17", images: {app: "nextcloud:30.0.17-apache"}}
  - {version: "31.0.14", images: {app: "nextcloud:31.0.14-apache"}}
  - {version: "32.0.14", images: {app: "nextcloud:32.0.14-apache"}}
  - {version: "33.0.8", images: {app: "nextcloud:33.0.8-apache"}}
actions:
  - id: reset-admin
    label:
      ca: "Restableix la contrasenya de l'administrador"
      es: "Restablecer la contraseña del administrador"
      en: "Reset the administrator's password"
    service: app
    command: [/cloudy/start.sh, reset-admin]
    applies: [ADMIN_PASSWORD]
failover:
  reads:
    - POST /*login/challenge/*
    - POST /*login/v2
    - POST /*login/v2/*
