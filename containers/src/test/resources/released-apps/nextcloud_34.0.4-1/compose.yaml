# Source: nextcloud/docker (docker-entrypoint.sh, docker-cron.sh, .config) and docker-library/official-images.
# The tag is newer than those files, and was taken from public deployments.
services:
  app:
    image: nextcloud:34.0.4-apache
    depends_on:
      db:
        condition: service_healthy
      cache:
        condition: service_healthy
    entrypoint: ["/cloudy/start.sh"]
    ports:
      - "${HTTP_PORT}:80"
    environment:
      MYSQL_HOST: db
      MYSQL_DATABASE: nextcloud
      MYSQL_USER: nextcloud
      MYSQL_PASSWORD_FILE: /run/secrets/db_password
      NEXTCLOUD_ADMIN_USER: "${ADMIN_USER}"
      NEXTCLOUD_ADMIN_PASSWORD_FILE: /run/secrets/admin_password
      OTHER_NAMES: "${TRUSTED_DOMAINS}"
      REDIS_HOST: cache
      APACHE_DISABLE_REWRITE_IP: "1"
      OVERWRITECLIURL: "${CLOUDY_URL}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_URLS: "${CLOUDY_URLS}"
      CLOUDY_TRUSTED_PROXIES: "${CLOUDY_TRUSTED_PROXIES}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    secrets:
      - db_password
      - admin_password
      - cloudy_ca
    volumes:
      - data:/var/www/html
      - ./start.sh:/cloudy/start.sh:ro
      - ./before-starting.sh:/docker-entrypoint-hooks.d/before-starting/cloudy.sh:ro
    dns: ["${CLOUDY_DNS}", "${CLOUDY_DNS_FALLBACK}"]
    extra_hosts: ["${CLOUDY_HOSTS_APP}", "${CLOUDY_HOSTS_NODE}"]
    restart: unless-stopped
    mem_limit: 1g
    cpus: 1.0
    pids_limit: 300
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:80/status.php"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 1800s
    labels:
      cloudy.service.type: nextcloud
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "80"
      cloudy.service.description: Files, calendars and contacts
      cloudy.service.path: /
  db:
    image: mariadb:11.4.12
    command: ["mariadbd", "--transaction-isolation=READ-COMMITTED"]
    environment:
      MARIADB_AUTO_UPGRADE: "1"
      MARIADB_DATABASE: nextcloud
      MARIADB_USER: nextcloud
      MARIADB_PASSWORD_FILE: /run/secrets/db_password
      MARIADB_ROOT_PASSWORD_FILE: /run/secrets/db_root_password
    secrets:
      - db_password
      - db_root_password
    volumes:
      - db:/var/lib/mysql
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
      test: ["CMD", "healthcheck.sh", "--connect", "--innodb_initialized"]
      interval: 10s
      timeout: 10s
      retries: 5
      start_period: 120s
  cache:
    image: redis:7.4.11-alpine
    command: ["redis-server", "--save", "", "--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru"]
    volumes:
      - cache:/data
    restart: unless-stopped
    mem_limit: 128m
    cpus: 0.5
    pids_limit: 50
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 10s
      timeout: 10s
      retries: 5
      start_period: 10s
volumes:
  data:
  db:
  cache:
secrets:
  db_password:
    file: ./secrets/db_password
  db_root_password:
    file: ./secrets/db_root_password
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
