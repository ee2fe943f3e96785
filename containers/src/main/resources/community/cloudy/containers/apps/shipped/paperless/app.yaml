id: paperless
version: "3.4.2-1"
released: "2026-12-31"
title:
  ca: "Paperless-ngx"
  es: "Paperless-ngx"
  en: "Paperless-ngx"
tagline:
  ca: "Els papers, escanejats i fàcils de trobar"
  es: "Los papeles, escaneados y fáciles de encontrar"
  en: "Your papers, scanned and easy to find"
description:
  ca: "Llegeix factures, cartes i contractes escanejats, i els troba per qualsevol paraula."
  es: "Lee facturas, cartas y contratos escaneados, y los encuentra por cualquier palabra."
  en: "Reads scanned bills, letters and contracts, and finds them by any word."
icon: icon.svg
category: documents
licence: GPL-3.0-only
homepage: https://docs.paperless-ngx.com/
architectures: [amd64, arm64]
memory: 2g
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
    default: "Paperless-ngx"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8010"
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
  - name: SECRET_KEY
    type: secret
    label:
      ca: "Clau de les sessions"
      es: "Clave de las sesiones"
      en: "Key of the sessions"
announces:
  - service: app
    type: documents
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: [cache]
needs: [url, ca, dns, sso, mail, timezone, sse42]
fixed: [ADMIN_USER]
supported_from: "3"
version_check:
  service: app
  command: [python3, -c, "import runpy; print(runpy.run_path('/usr/src/paperless/src/paperless/version.py')['__full_version_str__'])"]
  at_least: "3.4.2"
upgrades:
  - {version: "2.20.15", images: {app: "ghcr.io/paperless-ngx/paperless-ngx:2.20.15"}}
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
    - POST /api/token/
