id: apt-cacher-ng
version: "3.7.5-3"
released: "2026-12-31"
title:
  ca: "Paquets de Debian"
  es: "Paquetes de Debian"
  en: "Debian packages"
tagline:
  ca: "Cada paquet es baixa de fora una sola vegada"
  es: "Cada paquete se baja de fuera una sola vez"
  en: "Each package comes in from outside only once"
description:
  ca: "Desa els paquets de Debian i Ubuntu que la comunitat instal·la. Les màquines que tenen auto-apt-proxy i el DNS de la comunitat el troben soles."
  es: "Guarda los paquetes de Debian y Ubuntu que instala la comunidad. Las máquinas que tienen auto-apt-proxy y el DNS de la comunidad lo encuentran solas."
  en: "Keeps the packages of Debian and Ubuntu that the community installs. Machines with auto-apt-proxy and the community's DNS find it by themselves."
icon: icon.svg
category: network
licence: BSD-4-Clause
homepage: https://www.unix-ag.uni-kl.de/~bloch/acng/
architectures: [amd64, arm64, armhf, i386, riscv64]
memory: 256m
disk: 20g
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
    default: "Debian packages"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: PROXY_PORT
    type: port
    label:
      ca: "Port"
      es: "Puerto"
      en: "Port"
    default: "3142"
announces:
  - service: cache
    type: apt_proxy
    name: "${APP_NAME}"
    port: PROXY_PORT
backup:
  skip: [packages, program]
featured: false
