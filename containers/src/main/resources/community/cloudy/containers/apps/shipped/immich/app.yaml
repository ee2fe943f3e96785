id: immich
version: "3.3.6-2"
released: "2026-12-31"
title:
  ca: "Immich"
  es: "Immich"
  en: "Immich"
tagline:
  ca: "Les fotos i els vídeos del mòbil, a casa"
  es: "Las fotos y los vídeos del móvil, en casa"
  en: "Your phone's photos and videos, at home"
description:
  ca: "Guarda les fotos dels telèfons de la família, per data, lloc i àlbum. No inclou el reconeixement de cares: demana massa memòria."
  es: "Guarda las fotos de los teléfonos de la familia, por fecha, lugar y álbum. No incluye el reconocimiento de caras: pide demasiada memoria."
  en: "Keeps the photos of the family's phones, by date, place and album. Face recognition is left out: it needs too much memory."
icon: icon.svg
category: media
licence: AGPL-3.0-only
homepage: https://immich.app/
architectures: [amd64, arm64]
memory: 4g
disk: 4g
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
    default: "Immich"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "2283"
  - name: DB_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de la base de dades"
      es: "Contraseña de la base de datos"
      en: "Database password"
  - name: ADMIN_EMAIL
    type: string
    label:
      ca: "Adreça electrònica de l'administrador"
      es: "Correo electrónico del administrador"
      en: "Administrator's e-mail address"
    max_length: 100
    default: "admin@example.org"
    required: true
    pattern: "[A-Za-z0-9._+-]+@[A-Za-z0-9.-]+"
  - name: ADMIN_PASSWORD
    type: secret
    label:
      ca: "Primera contrasenya de l'administrador"
      es: "Primera contraseña del administrador"
      en: "Administrator's first password"
    length: 20
announces:
  - service: app
    type: photos
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: [cache]
needs: [url, proxy, ca, dns, sso, mail, timezone]
fixed: [ADMIN_EMAIL, ADMIN_PASSWORD, DB_PASSWORD]
supported_from: "3"
setup: {service: app, command: [node, /cloudy/tasks.mjs, first-admin]}
version_check:
  service: app
  command: [node, /cloudy/tasks.mjs, version]
  at_least: "3.3.6"
upgrades:
  - {version: "2.7.5-2", compose: postgres-17.yaml}
actions:
  - id: delete-old-database
    label:
      ca: "Esborra la base de dades d'abans de PostgreSQL 17"
      es: "Borrar la base de datos anterior a PostgreSQL 17"
      en: "Delete the database from before PostgreSQL 17"
    service: db
    command: [/cloudy/database.sh, delete-old]
failover:
  reads:
    - POST /api/auth/validateToken
    - POST /api/search/*
    - POST /api/sync/stream
    - POST /api/download/*
