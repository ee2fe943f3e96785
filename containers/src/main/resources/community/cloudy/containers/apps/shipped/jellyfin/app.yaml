id: jellyfin
version: "12.4-2"
released: "2026-12-31"
title:
  ca: "Jellyfin"
  es: "Jellyfin"
  en: "Jellyfin"
tagline:
  ca: "Pel·lícules, música i fotos a totes les pantalles"
  es: "Películas, música y fotos en todas las pantallas"
  en: "Films, music and pictures on every screen"
description:
  ca: "Ordena una col·lecció de vídeos, música i imatges i la reprodueix al navegador, al televisor o al telèfon. La col·lecció és el volum media, o una carpeta d'aquesta màquina."
  es: "Ordena una colección de vídeos, música e imágenes y la reproduce en el navegador, el televisor o el teléfono. La colección es el volumen media, o una carpeta de esta máquina."
  en: "Sorts a collection of videos, music and pictures and plays it in the browser, on the television or the telephone. The collection is the volume media, or a folder of this box."
icon: icon.svg
category: media
licence: GPL-2.0-only
homepage: https://jellyfin.org/
architectures: [amd64, arm64]
memory: 2g
# It does not start with less than 2 GiB free; the rest is for its image.
disk: 4g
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
    default: "Jellyfin"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8096"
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
  - name: FOLDER_FILMS
    type: string
    label:
      ca: "Carpeta de pel·lícules"
      es: "Carpeta de películas"
      en: "Folder of films"
    help:
      ca: "Una carpeta d'aquesta màquina, que un administrador ha de permetre. Jellyfin la llegeix com a /films."
      es: "Una carpeta de esta máquina, que un administrador debe permitir. Jellyfin la lee como /films."
      en: "A folder of this box, which an admin must allow. Jellyfin reads it as /films."
    default: ""
    max_length: 200
    pattern: "(/[^:]+)?"
announces:
  - service: app
    type: jellyfin
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: [cache]
needs: [url, proxy, timezone]
fixed: [ADMIN_USER, ADMIN_PASSWORD]
supported_from: "12"
advisories:
  - {id: CVE-2026-35031, fixed_in: "10.11.7"}
setup: {service: app, command: [/cloudy/start.sh, first-admin]}
version_check:
  service: app
  command: [/cloudy/start.sh, version]
  at_least: "12.4"
upgrades:
  - {version: "10.10.7", images: {app: "jellyfin/jellyfin:10.10.7"}}
  - {version: "10.11.11", images: {app: "jellyfin/jellyfin:10.11.11"}}
failover:
  reads:
    - POST /Items/*/PlaybackInfo
    - POST /Sessions/Capabilities*
