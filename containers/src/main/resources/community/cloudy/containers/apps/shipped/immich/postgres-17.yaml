# An upgrade step: PostgreSQL 17 copies the data from 14 before Immich starts.
services:
  app:
    image: ghcr.io/immich-app/immich-server:v2.7.5
    ports:
      - "${HTTP_PORT}:2283"
    depends_on:
      db:
        condition: service_healthy
      cache:
        condition: service_healthy
    environment:
      DB_HOSTNAME: db
      DB_USERNAME: postgres
      DB_DATABASE_NAME: immich
      DB_PASSWORD_FILE: /run/secrets/db_password
      REDIS_HOSTNAME: cache
      IMMICH_MACHINE_LEARNING_ENABLED: "false"
      IMMICH_TRUSTED_PROXIES: "${CLOUDY_TRUSTED_PROXIES}"
      NODE_EXTRA_CA_CERTS: "/run/secrets/cloudy_ca"
      ADMIN_EMAIL: "${ADMIN_EMAIL}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_URL: "${CLOUDY_URL}"
    secrets:
      - db_password
      - admin_password
      - cloudy_ca
    volumes:
      - photos:/data
      - ./tasks.mjs:/cloudy/tasks.mjs:ro
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 2g
    cpus: 1.0
    pids_limit: 400
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "immich-healthcheck"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 1800s
    labels:
      cloudy.service.type: photos
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "2283"
      cloudy.service.description: Photos and videos
      cloudy.service.path: /
      cloudy.service.openid: /auth/login /user-settings /api/oauth/mobile-redirect
  db:
    image: ghcr.io/immich-app/postgres:17-vectorchord0.4.3-pgvector0.8.1
    entrypoint: ["/cloudy/database.sh"]
    depends_on:
      old:
        condition: service_healthy
    environment:
      COPY_FROM: old
      POSTGRES_USER: postgres
      POSTGRES_DB: immich
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      POSTGRES_INITDB_ARGS: --data-checksums
      CLOUDY_URL: "${CLOUDY_URL}"
      CLOUDY_OIDC_ISSUER: "${CLOUDY_OIDC_ISSUER}"
      CLOUDY_OIDC_CLIENT: "${CLOUDY_OIDC_CLIENT}"
      CLOUDY_OIDC_SECRET: "${CLOUDY_OIDC_SECRET}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    shm_size: 128m
    secrets:
      - db_password
    volumes:
      - db17:/var/lib/postgresql/data
      - db:/old
      - ./copy-database.sh:/docker-entrypoint-initdb.d/copy.sh:ro
      - ./database.sh:/cloudy/database.sh:ro
      - ./settings.sql:/cloudy/settings.sql:ro
    restart: unless-stopped
    mem_limit: 2g
    cpus: 1.0
    pids_limit: 200
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 3600s
  old:
    image: ghcr.io/immich-app/postgres:14-vectorchord0.4.3-pgvectors0.2.0
    environment:
      POSTGRES_USER: postgres
      POSTGRES_DB: immich
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      POSTGRES_INITDB_ARGS: --data-checksums
    shm_size: 128m
    secrets:
      - db_password
    volumes:
      - db:/var/lib/postgresql/data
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
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 120s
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
  photos:
  db:
  db17:
  cache:
secrets:
  db_password:
    file: ./secrets/db_password
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
