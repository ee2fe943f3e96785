id: mealie
version: "3.31.0-3"
released: "2026-12-31"
title:
  ca: "Mealie"
  es: "Mealie"
  en: "Mealie"
tagline:
  ca: "Receptes, menús i la llista de la compra"
  es: "Recetas, menús y la lista de la compra"
  en: "Recipes, meal plans and the shopping list"
description:
  ca: "El receptari de la família. L'administrador entra com a admin, amb la contrasenya que mostra Cloudy."
  es: "El recetario de la familia. El administrador entra como admin, con la contraseña que muestra Cloudy."
  en: "The family's cookbook. The administrator signs in as admin, with the password that Cloudy shows."
icon: icon.svg
category: home
licence: AGPL-3.0-only
homepage: https://mealie.io/
architectures: [amd64, arm64]
memory: 1g
disk: 2g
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
    default: "Mealie"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "9925"
  - name: ADMIN_PASSWORD
    type: secret
    label:
      ca: "Primera contrasenya de l'administrador"
      es: "Primera contraseña del administrador"
      en: "Administrator's first password"
    length: 20
announces:
  - service: app
    type: recipes
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [url, ca, dns, sso, mail, timezone]
fixed: [ADMIN_PASSWORD]
setup: {service: app, command: [python, /cloudy/first_admin.py]}
version_check:
  service: app
  command: [python, -c, "import json, urllib.request as u; print(json.load(u.urlopen('http://127.0.0.1:9000/api/app/about'))['version'])"]
  at_least: "3.31.0"
