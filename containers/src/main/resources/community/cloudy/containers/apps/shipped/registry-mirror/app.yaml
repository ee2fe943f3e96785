id: registry-mirror
version: "3.1.2-1"
released: "2026-12-31"
title:
  ca: "Mirall d'imatges"
  es: "Espejo de imágenes"
  en: "Registry mirror"
tagline:
  ca: "Cada imatge es baixa de fora una sola vegada"
  es: "Cada imagen se baja de fuera una sola vez"
  en: "Each image comes in from outside only once"
description:
  ca: "Desa les imatges de contenidors que els nodes demanen, de manera que la següent vegada vénen de la comunitat i no per l'enllaç de sortida."
  es: "Guarda las imágenes de contenedores que piden los nodos, de modo que la próxima vez vienen de la comunidad y no por el enlace de salida."
  en: "Keeps the container images that nodes ask for, so that the next time they come from the community and not over the uplink."
icon: icon.svg
category: network
licence: Apache-2.0
homepage: https://distribution.github.io/distribution/
architectures: [amd64, arm64, armhf]
memory: 256m
disk: 20g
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
    default: "Registry mirror"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "5000"
  - name: REMOTE_URL
    type: string
    label:
      ca: "Registre que copia"
      es: "Registro que copia"
      en: "Registry it mirrors"
    default: "https://registry-1.docker.io"
    required: true
    max_length: 200
    pattern: "https?://[A-Za-z0-9.:-]+"
announces:
  - service: registry
    type: docker-registry
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /v2/
backup:
  skip: [images]
supported_from: "3"
version_check:
  service: registry
  command: [registry, --version]
  at_least: "3.1.2"
failover:
  read_only: false
