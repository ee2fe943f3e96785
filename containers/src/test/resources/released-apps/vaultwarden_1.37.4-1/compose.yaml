# Source: dani-garcia/vaultwarden (Dockerfile.debian, .env.template, config.rs). The tag is newer than those
# files, and was taken from public deployments.
services:
  app:
    image: vaultwarden/server:1.37.4
    entrypoint: ["/cloudy/start.sh"]
    ports:
      - "${HTTP_PORT}:80"
    environment:
      SIGNUPS_ALLOWED: "${SIGNUPS}"
      DOMAIN: "${CLOUDY_URL}"
      ADMIN_TOKEN_FILE: "/run/secrets/admin_password"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_OIDC_ISSUER: "${CLOUDY_OIDC_ISSUER}"
      CLOUDY_OIDC_CLIENT: "${CLOUDY_OIDC_CLIENT}"
      CLOUDY_OIDC_SECRET: "${CLOUDY_OIDC_SECRET}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    volumes:
      - data:/data
      - ./start.sh:/cloudy/start.sh:ro
    secrets:
      - admin_password
      - cloudy_ca
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 256m
    cpus: 1.0
    pids_limit: 200
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "/healthcheck.sh"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 30s
    labels:
      cloudy.service.type: passwords
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "80"
      cloudy.service.description: Passwords
      cloudy.service.path: /
      cloudy.service.openid: /identity/connect/oidc-signin
volumes:
  data:
secrets:
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
