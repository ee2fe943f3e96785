# Source: mealie-recipes/mealie at 2.0.0 (settings.py, routes/users/crud.py). The build files of this version
# were not read.
services:
  app:
    image: ghcr.io/mealie-recipes/mealie:v3.31.0
    ports:
      - "${HTTP_PORT}:9000"
    environment:
      ALLOW_SIGNUP: "false"
      BASE_URL: "${CLOUDY_URL}"
      SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      SMTP_FROM_EMAIL: "${CLOUDY_MAIL_FROM}"
      SMTP_AUTH_STRATEGY: "NONE"
      OIDC_AUTH_ENABLED: "${CLOUDY_OIDC_ENABLED}"
      OIDC_PROVIDER_NAME: "Cloudy"
      OIDC_CONFIGURATION_URL: "${CLOUDY_OIDC_ISSUER}/.well-known/openid-configuration"
      OIDC_CLIENT_ID: "${CLOUDY_OIDC_CLIENT}"
      OIDC_CLIENT_SECRET: "${CLOUDY_OIDC_SECRET}"
      OIDC_TLS_CACERTFILE: "${CLOUDY_CA_FILE:+/run/secrets/cloudy_ca}"
      TZ: "${CLOUDY_TZ}"
    volumes:
      - data:/app/data
      - ./first_admin.py:/cloudy/first_admin.py:ro
    secrets:
      - admin_password
      - cloudy_ca
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 1g
    cpus: 1.0
    pids_limit: 200
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "python", "-c", "import urllib.request as u; u.urlopen('http://127.0.0.1:9000/api/app/about')"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 120s
    labels:
      cloudy.service.type: recipes
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "9000"
      cloudy.service.description: Recipes
      cloudy.service.path: /
      cloudy.service.openid: /login
volumes:
  data:
secrets:
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
