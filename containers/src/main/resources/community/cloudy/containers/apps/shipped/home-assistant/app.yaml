id: home-assistant
version: "2026.11.3-1"
released: "2026-12-27"
title:
  ca: "Home Assistant"
  es: "Home Assistant"
  en: "Home Assistant"
tagline:
  ca: "La casa intel·ligent sense núvols de fora"
  es: "La casa inteligente sin nubes de fuera"
  en: "The smart home without outside clouds"
description:
  ca: "Governa llums, endolls i sensors des d'un sol lloc i sense sortir de casa. Corre dins la seva xarxa: els aparells s'afegeixen per l'adreça o per MQTT, no per descobriment automàtic."
  es: "Gobierna luces, enchufes y sensores desde un solo lugar y sin salir de casa. Corre dentro de su red: los aparatos se añaden por su dirección o por MQTT, no por descubrimiento automático."
  en: "Rules lights, plugs and sensors from one place, all at home. It runs within its own network: devices are added by address or by MQTT, not found by themselves."
icon: icon.svg
category: home
licence: Apache-2.0
homepage: https://www.home-assistant.io/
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
    default: "Home Assistant"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8123"
  - name: TIME_ZONE
    type: string
    label:
      ca: "Fus horari"
      es: "Zona horaria"
      en: "Time zone"
    help:
      ca: "Si és buida, la del node."
      es: "Si está vacía, la del nodo."
      en: "If empty, that of the node."
    default: ""
    max_length: 40
    pattern: "([A-Za-z]+(/[A-Za-z_]+)*)?"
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
      ca: "Primera contrasenya de l'administrador"
      es: "Primera contraseña del administrador"
      en: "Administrator's first password"
    length: 20
announces:
  - service: app
    type: home-assistant
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, proxy, dns, timezone, zstd]
fixed: [ADMIN_USER, ADMIN_PASSWORD]
supported_from: "2026.11"
setup: {service: app, command: [python3, /cloudy/start.py, first-admin]}
version_check:
  service: app
  command: [cat, /config/.HA_VERSION]
  at_least: "2026.11.3"
failover:
  read_only: false
