id: minecraft
version: "2026.10.0-2"
released: "2026-12-27"
title:
  ca: "Minecraft"
  es: "Minecraft"
  en: "Minecraft"
tagline:
  ca: "Un món de Minecraft per jugar junts"
  es: "Un mundo de Minecraft para jugar juntos"
  en: "A Minecraft world to play in together"
description:
  ca: "Un servidor per a l'edició Java. Obté el joc de Mojang i el comprova a cada inici: cal Internet, i que n'accepteu les condicions."
  es: "Un servidor para la edición Java. Obtiene el juego de Mojang y lo comprueba en cada inicio: hace falta Internet, y que acepte sus condiciones."
  en: "A server for the Java edition. It gets the game from Mojang and checks it at each start: that takes the Internet, and your agreeing to their terms."
icon: icon.svg
category: other
licence: Apache-2.0
homepage: https://docker-minecraft-server.readthedocs.io/
architectures: [amd64, arm64]
memory: 2g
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
    default: "Minecraft"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: GAME_PORT
    type: port
    label:
      ca: "Port del joc"
      es: "Puerto del juego"
      en: "Port of the game"
    default: "25565"
  - name: EULA
    type: boolean
    label:
      ca: "Accepto les condicions de Minecraft (aka.ms/MinecraftEULA)"
      es: "Acepto las condiciones de Minecraft (aka.ms/MinecraftEULA)"
      en: "I agree to Minecraft's terms (aka.ms/MinecraftEULA)"
    default: "false"
  - name: GAME_VERSION
    type: string
    label:
      ca: "Versió del joc"
      es: "Versión del juego"
      en: "Version of the game"
    help:
      ca: "Si és buida, el món es queda a la versió que té; un de nou rep la darrera."
      es: "Si está vacía, el mundo se queda en la versión que tiene; uno nuevo recibe la última."
      en: "If empty, the world stays at the version that it has; a new one gets the latest."
    default: ""
    max_length: 20
    pattern: "[0-9.]*"
announces:
  - service: app
    type: games
    name: "${APP_NAME}"
    port: GAME_PORT
backup:
  skip: []
needs: [timezone]
