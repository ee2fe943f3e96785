id: forgejo
version: "15.0.12-1"
released: "2026-12-31"
title:
  ca: "Forgejo"
  es: "Forgejo"
  en: "Forgejo"
tagline:
  ca: "El codi i les tasques de la comunitat"
  es: "El código y las tareas de la comunidad"
  en: "The community's code and its tasks"
description:
  ca: "Una forja de programari: repositoris Git, tasques, revisions i wikis. El registre és tancat: s'hi entra amb el compte del node, o l'administrador hi afegeix la gent."
  es: "Una forja de software: repositorios Git, tareas, revisiones y wikis. El registro está cerrado: se entra con la cuenta del nodo, o el administrador añade a la gente."
  en: "A software forge: Git repositories, tasks, reviews and wikis. Registration is closed: people sign in with their account of the node, or the administrator adds them."
icon: icon.svg
category: development
licence: GPL-3.0-or-later
homepage: https://forgejo.org/
architectures: [amd64, arm64, armhf]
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
    default: "Forgejo"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "3000"
  - name: SSH_PORT
    type: port
    label:
      ca: "Port SSH"
      es: "Puerto SSH"
      en: "SSH port"
    default: "2222"
  - name: ADMIN_USER
    type: string
    label:
      ca: "Nom de l'administrador"
      es: "Nombre del administrador"
      en: "Administrator's name"
    default: "forgeadmin"
    required: true
    max_length: 32
    pattern: "[a-z][a-z0-9_-]*"
  - name: ADMIN_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de l'administrador"
      es: "Contraseña del administrador"
      en: "Administrator's password"
    length: 20
    into: "env"
announces:
  - service: app
    type: git
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, proxy, ca, dns, sso, mail, timezone]
end_of_life: "2027-07-15"
supported_from: "15"
advisories:
  - {id: GHSA-q873-4w8p-m645, fixed_in: "15.0.8"}
version_check:
  service: app
  command: [gitea, --version]
  at_least: "15.0.12"
actions:
  - id: reset-admin
    label:
      ca: "Restableix la contrasenya de l'administrador"
      es: "Restablecer la contraseña del administrador"
      en: "Reset the administrator's password"
    service: app
    command: [/cloudy/start.sh, reset-admin]
    applies: [ADMIN_USER, ADMIN_PASSWORD]
failover:
  reads:
    - POST /user/two_factor
    - POST /user/webauthn/assertion
    - POST /*/git-upload-pack
    - POST /*/info/lfs/objects/batch
  ignore:
    - data/data/sessions/*
    - data/data/log/*
    - data/*.db-shm
