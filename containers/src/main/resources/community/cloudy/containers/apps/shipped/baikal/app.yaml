id: baikal
version: "0.10.1-2"
released: "2026-12-27"
title:
  ca: "Baïkal"
  es: "Baïkal"
  en: "Baïkal"
tagline:
  ca: "Calendaris i contactes per al mòbil"
  es: "Calendarios y contactos para el móvil"
  en: "Calendars and contacts for your phone"
description:
  ca: "Sincronitza calendaris i contactes per CalDAV i CardDAV. Queda tancat als altres fins que hi poseu la contrasenya de l'administrador. La seva imatge ja no s'actualitza: és millor Nextcloud."
  es: "Sincroniza calendarios y contactos por CalDAV y CardDAV. Queda cerrado a los demás hasta que ponga la contraseña del administrador. Su imagen ya no se actualiza: es mejor Nextcloud."
  en: "Keeps calendars and contacts in step by CalDAV and CardDAV. It stays closed to others until you have set the administrator's password in it. Its image is no longer updated: prefer Nextcloud."
icon: icon.svg
category: home
licence: GPL-3.0-only
homepage: https://sabre.io/baikal/
architectures: [amd64, arm64, armhf]
memory: 128m
disk: 512m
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
    default: "Baïkal"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8030"
announces:
  - service: app
    type: calendar
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
claim: true
featured: false
supported_from: "0.12.1"
