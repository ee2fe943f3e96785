# Source: paperless-ngx/paperless-ngx (Dockerfile, settings, docs/migration-v3.md). The tag is newer than
# those files, and was taken from public deployments that pin its digest. By a report of its release notes,
# 3.5 answers only to the host of PAPERLESS_URL unless PAPERLESS_ALLOWED_HOSTS is set.
services:
  app:
    image: ghcr.io/paperless-ngx/paperless-ngx:3.4.2
    entrypoint: ["/cloudy/start.sh"]
    ports:
      - "${HTTP_PORT}:8000"
    depends_on:
      cache:
        condition: service_healthy
    environment:
      PAPERLESS_REDIS: redis://cache:6379
      PAPERLESS_SECRET_KEY_FILE: /run/secrets/secret_key
      PAPERLESS_ADMIN_USER: "${ADMIN_USER}"
      PAPERLESS_ADMIN_PASSWORD_FILE: /run/secrets/admin_password
      PAPERLESS_OCR_LANGUAGE: spa+eng
      PAPERLESS_URL: "${CLOUDY_URL}"
      PAPERLESS_CSRF_TRUSTED_ORIGINS: "${CLOUDY_URLS}"
      PAPERLESS_PROXY_SSL_HEADER: "[\"HTTP_X_FORWARDED_PROTO\", \"https\"]"
      PAPERLESS_TIME_ZONE: "${CLOUDY_TZ}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_OIDC_ISSUER: "${CLOUDY_OIDC_ISSUER}"
      CLOUDY_OIDC_CLIENT: "${CLOUDY_OIDC_CLIENT}"
      CLOUDY_OIDC_SECRET: "${CLOUDY_OIDC_SECRET}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    secrets:
      - admin_password
      - secret_key
      - cloudy_ca
    volumes:
      - data:/usr/src/paperless/data
      - media:/usr/src/paperless/media
      - consume:/usr/src/paperless/consume
      - export:/usr/src/paperless/export
      - ./start.sh:/cloudy/start.sh:ro
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 2g
    cpus: 1.0
    pids_limit: 300
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:8000/"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 1800s
    labels:
      cloudy.service.type: documents
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "8000"
      cloudy.service.description: Scanned documents
      cloudy.service.path: /
      cloudy.service.openid: /accounts/oidc/cloudy/login/callback/
  cache:
    image: redis:7.4.12-alpine
    command: ["redis-server", "--save", ""]
    volumes:
      - cache:/data
    restart: unless-stopped
    mem_limit: 128m
    cpus: 1.0
    pids_limit: 50
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 10s
volumes:
  data:
  media:
  consume:
  export:
  cache:
secrets:
  admin_password:
    file: ./secrets/admin_password
  secret_key:
    file: ./secrets/secret_key
  cloudy_ca:
    file: ./cloudy-ca.crt
