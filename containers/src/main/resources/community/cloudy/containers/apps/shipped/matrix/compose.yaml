# Source: element-hq/synapse (docker/start.py). The tag is newer than those files, and was taken from public
# deployments.
services:
  app:
    image: matrixdotorg/synapse:v1.165.0
    entrypoint: ["/cloudy/start.sh"]
    ports:
      - "${HTTP_PORT}:8008"
    environment:
      SYNAPSE_SERVER_NAME: "${SERVER_NAME}"
      SYNAPSE_REPORT_STATS: "no"
      ADMIN_USER: "${ADMIN_USER}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_URL: "${CLOUDY_URL}"
      CLOUDY_OIDC_ISSUER: "${CLOUDY_OIDC_ISSUER}"
      CLOUDY_OIDC_CLIENT: "${CLOUDY_OIDC_CLIENT}"
      CLOUDY_OIDC_SECRET: "${CLOUDY_OIDC_SECRET}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    volumes:
      - data:/data
      - ./start.sh:/cloudy/start.sh:ro
      - ./digest.py:/cloudy/digest.py:ro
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
      test: ["CMD", "sh", "-c", "curl -fsS http://127.0.0.1:8008/health && ls /data/admin-made"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 300s
    labels:
      cloudy.service.type: matrix
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "8008"
      cloudy.service.description: Chat rooms
      cloudy.service.path: /
      cloudy.service.openid: /_synapse/client/oidc/callback
volumes:
  data:
secrets:
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
