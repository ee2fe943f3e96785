id: mosquitto
version: "2.1.2-1"
released: "2026-12-27"
title:
  ca: "Mosquitto"
  es: "Mosquitto"
  en: "Mosquitto"
tagline:
  ca: "Missatges MQTT per a sensors i aparells"
  es: "Mensajes MQTT para sensores y aparatos"
  en: "MQTT messages for sensors and devices"
description:
  ca: "Un intermediari MQTT: els sensors hi publiquen mesures i altres programes, com Home Assistant, les escolten. S'hi entra amb nom i contrasenya."
  es: "Un intermediario MQTT: los sensores publican medidas y otros programas, como Home Assistant, las escuchan. Se entra con nombre y contraseña."
  en: "An MQTT broker: sensors publish what they measure and other programs, such as Home Assistant, listen. A name and a password are needed."
icon: icon.svg
category: home
licence: EPL-2.0 OR BSD-3-Clause
homepage: https://mosquitto.org/
architectures: [amd64, arm64, armhf]
memory: 64m
disk: 64m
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
    default: "Mosquitto"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: MQTT_PORT
    type: port
    label:
      ca: "Port MQTT"
      es: "Puerto MQTT"
      en: "MQTT port"
    default: "1883"
  - name: MQTT_USER
    type: string
    label:
      ca: "Nom d'usuari"
      es: "Nombre de usuario"
      en: "User name"
    default: "cloudy"
    required: true
    max_length: 32
    pattern: "[a-z][a-z0-9_-]*"
  - name: MQTT_PASSWORD
    type: secret
    label:
      ca: "Contrasenya"
      es: "Contraseña"
      en: "Password"
    length: 24
announces:
  - service: broker
    type: mqtt
    name: "${APP_NAME}"
    port: MQTT_PORT
backup:
  skip: [log]
version_check:
  service: broker
  command: [sh, -c, "mosquitto -h | head -n 1"]
  at_least: "2.1.2"
actions:
  - id: add-user
    label:
      ca: "Afegeix un usuari"
      es: "Añadir un usuario"
      en: "Add a user"
    service: broker
    command: [/cloudy/start.sh, add-user]
    fields:
      - name: LOGIN
        type: string
        label:
          ca: "Nom d'usuari"
          es: "Nombre de usuario"
          en: "User name"
        required: true
        max_length: 32
        pattern: "[a-z][a-z0-9_-]*"
      - name: PASSWORD
        type: password
        label:
          ca: "Contrasenya"
          es: "Contraseña"
          en: "Password"
  - id: remove-user
    label:
      ca: "Elimina un usuari"
      es: "Eliminar un usuario"
      en: "Remove a user"
    service: broker
    command: [/cloudy/start.sh, remove-user]
    fields:
      - name: LOGIN
        type: string
        label:
          ca: "Nom d'usuari"
          es: "Nombre de usuario"
          en: "User name"
        required: true
        max_length: 32
        pattern: "[a-z][a-z0-9_-]*"
