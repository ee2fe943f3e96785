# Source: Forgejo's Dockerfile.rootless and Umbrel's Compose file for it; 15 is the long-term release
# (endoflife.date). The tag is newer than those files, and was taken from public deployments.
services:
  app:
    image: codeberg.org/forgejo/forgejo:15.0.12-rootless
    entrypoint: ["/cloudy/start.sh"]
    init: true
    ports:
      - "${HTTP_PORT}:3000"
      - "${SSH_PORT}:2222"
    environment:
      FORGEJO____APP_NAME: "${APP_NAME}"
      FORGEJO__database__DB_TYPE: sqlite3
      FORGEJO__server__SSH_PORT: "${CLOUDY_PORT_2222}"
      FORGEJO__service__DISABLE_REGISTRATION: "true"
      FORGEJO__server__ROOT_URL: "${CLOUDY_URL}/"
      FORGEJO__server__DOMAIN: "${CLOUDY_HOST}"
      FORGEJO__server__SSH_DOMAIN: "${CLOUDY_HOST}"
      FORGEJO__security__INSTALL_LOCK: "true"
      FORGEJO__security__REVERSE_PROXY_TRUSTED_PROXIES: "${CLOUDY_TRUSTED_PROXIES}"
      ADMIN_USER: "${ADMIN_USER}"
      ADMIN_PASSWORD: "${ADMIN_PASSWORD}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_OIDC_ISSUER: "${CLOUDY_OIDC_ISSUER}"
      CLOUDY_OIDC_CLIENT: "${CLOUDY_OIDC_CLIENT}"
      CLOUDY_OIDC_SECRET: "${CLOUDY_OIDC_SECRET}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    volumes:
      - data:/var/lib/gitea
      - config:/etc/gitea
      - ./start.sh:/cloudy/start.sh:ro
    secrets:
      - cloudy_ca
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 512m
    cpus: 1.0
    pids_limit: 200
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:3000/"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 300s
    labels:
      cloudy.service.type: git
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "3000"
      cloudy.service.description: Git repositories
      cloudy.service.path: /
      cloudy.service.openid: /user/oauth2/cloudy/callback
volumes:
  data:
  config:
secrets:
  cloudy_ca:
    file: ./cloudy-ca.crt
