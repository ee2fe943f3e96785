id: etherpad
version: "3.3.22-1"
released: "2026-12-31"
title:
  ca: "Etherpad"
  es: "Etherpad"
  en: "Etherpad"
tagline:
  ca: "Textos que s'escriuen entre molta gent"
  es: "Textos que se escriben entre mucha gente"
  en: "Texts that many people write at once"
description:
  ca: "Un bloc de notes compartit: tothom que hi té l'enllaç escriu alhora, i es veu qui escriu què. Ideal per a actes i assemblees."
  es: "Un bloc de notas compartido: quien tiene el enlace escribe a la vez, y se ve quién escribe qué. Ideal para actas y asambleas."
  en: "A shared notepad: everybody with the link writes at the same time, and sees who writes what. Good for minutes and assemblies."
icon: icon.svg
category: documents
licence: Apache-2.0
homepage: https://etherpad.org/
architectures: [amd64, arm64]
memory: 512m
disk: 1g
multi_instance: true
healthy_within: 5m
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
    default: "Etherpad"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "9001"
  - name: ADMIN_PASSWORD
    type: secret
    length: 20
    label:
      ca: "Contrasenya de l'administrador"
      es: "Contraseña del administrador"
      en: "Administrator's password"
    into: env
  - name: API_SECRET
    type: secret
    label:
      ca: "Secret dels clients de l'API"
      es: "Secreto de los clientes de la API"
      en: "Secret of the API's clients"
    into: "env"
announces:
  - service: app
    type: etherpad
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, timezone]
supported_from: "3"
version_check:
  service: app
  command: [wget, -q, -O, "-", "http://127.0.0.1:9001/health"]
  at_least: "3.3.22"
failover:
  read_only: false
