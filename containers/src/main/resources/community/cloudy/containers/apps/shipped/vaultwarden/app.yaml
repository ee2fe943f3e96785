id: vaultwarden
version: "1.37.5-1"
released: "2026-12-31"
title:
  ca: "Vaultwarden"
  es: "Vaultwarden"
  en: "Vaultwarden"
tagline:
  ca: "Les contrasenyes, per a les aplicacions de Bitwarden"
  es: "Las contraseñas, para las aplicaciones de Bitwarden"
  en: "Passwords, for Bitwarden's apps"
description:
  ca: "Guarda xifrades les contrasenyes de tothom."
  es: "Guarda cifradas las contraseñas de todos."
  en: "Keeps everybody's passwords, encrypted."
icon: icon.svg
category: other
licence: AGPL-3.0-only
homepage: https://github.com/dani-garcia/vaultwarden
architectures: [amd64, arm64, armhf]
memory: 256m
disk: 512m
multi_instance: true
healthy_within: 3m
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
    default: "Vaultwarden"
    required: true
    max_length: 40
    pattern: "[\\pL\\pN][\\pL\\pN ._-]*"
  - name: HTTP_PORT
    type: port
    label:
      ca: "Port web"
      es: "Puerto web"
      en: "Web port"
    default: "8222"
  - name: SIGNUPS
    type: boolean
    label:
      ca: "Qui l'obri pot crear-se un compte"
      es: "Quien la abra puede crearse una cuenta"
      en: "Whoever opens it may create an account"
    default: "false"
  - name: ADMIN_PASSWORD
    type: secret
    label:
      ca: "Contrasenya de l'administrador"
      es: "Contraseña del administrador"
      en: "Administrator's password"
    help:
      ca: "Per a la pàgina /admin, on convideu la gent."
      es: "Para la página /admin, donde se invita a la gente."
      en: "For the page /admin, where you invite people."
    length: 20
announces:
  - service: app
    type: passwords
    name: "${APP_NAME}"
    port: HTTP_PORT
    path: /
backup:
  skip: []
needs: [https, url, ca, dns, sso, mail, timezone]
version_check:
  service: app
  command: [/vaultwarden, --version]
  at_least: "1.37.5"
failover:
  reads:
    - POST /identity/accounts/prelogin/password
