id: matrix
version: "1.165.0-2"
released: "2026-12-27"
title:
  ca: "Matrix (Synapse)"
  es: "Matrix (Synapse)"
  en: "Matrix (Synapse)"
tagline:
  ca: "Xat de la comunitat, amb sales i xifratge"
  es: "Chat de la comunidad, con salas y cifrado"
  en: "Community chat, with rooms and encryption"
description:
  ca: "Un servidor Matrix: converses i sales de la comunitat. Element Web, Element Desktop, Element Classic i FluffyChat hi entren amb el compte del node. Element X necessita un usuari amb contrasenya, afegit a la pàgina de l'aplicació. El nom del servidor no es pot canviar després."
  es: "Un servidor Matrix: conversaciones y salas de la comunidad. Element Web, Element Desktop, Element Classic y FluffyChat entran con la cuenta del nodo. Element X necesita un usuario con contraseña, añadido en la página de la aplicación. El nombre del servidor no se puede cambiar después."
  en: "A Matrix server: talks and rooms that belong to the community. Element Web, Element Desktop, Element Classic and FluffyChat sign in with the node's account. Element X needs a user with a password, added on the app's page. The server's name cannot be changed later."
icon: icon.svg
category: chat
licence: AGPL-3.0-or-later
homepage: https://matrix.org/
architectures: [amd64, arm64]
memory: 1g
disk: 2g
multi_instance: false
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
    default: "Matrix"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8008"
  - name: SERVER_NAME
    type: string
    label:
      ca: "Nom del servidor"
      es: "Nombre del servidor"
      en: "Server's name"
    help:
      ca: "Forma part del nom de cada persona: @anna:aquest-nom."
      es: "Forma parte del nombre de cada persona: @anna:este-nombre."
      en: "Part of each person's name: @anna:this-name."
    required: true
    max_length: 100
    pattern: "[a-z0-9]([a-z0-9.-]*[a-z0-9])?"
  - name: ADMIN_USER
    type: string
    label:
      ca: "Nom de l'administrador"
      es: "Nombre del administrador"
      en: "Administrator's name"
    default: "serveradmin"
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
announces:
  - service: app
    type: matrix
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, ca, dns, sso, mail, timezone]
fixed: [SERVER_NAME]
supported_from: "1.160"
advisories:
  - {id: CVE-2025-30355, fixed_in: "1.127.1"}
version_check:
  service: app
  command: [curl, -fsS, "http://127.0.0.1:8008/_synapse/admin/v1/server_version"]
  at_least: "1.165.0"
actions:
  - id: reset-admin
    label:
      ca: "Restableix la contrasenya de l'administrador"
      es: "Restablecer la contraseña del administrador"
      en: "Reset the administrator's password"
    service: app
    command: [/cloudy/start.sh, reset-admin]
    applies: [ADMIN_USER, ADMIN_PASSWORD]
  - id: add-user
    label:
      ca: "Afegeix un usuari"
      es: "Añadir un usuario"
      en: "Add a user"
    service: app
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
failover:
  reads:
    - POST /_matrix/client/*/refresh
    - POST /_matrix/client/*/user/*/filter
    - POST /_matrix/client/*/keys/query
    - POST /_matrix/client/*/search
    - POST /_matrix/client/*/publicRooms
    - POST /_matrix/client/*/sync
  ignore:
    - data/homeserver.log*
    - data/homeserver.db-shm
    - data/login.yaml
  database:
    volume: data
    file: homeserver.db
    service: app
    command: [python3, /cloudy/digest.py]
