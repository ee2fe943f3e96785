# Source: docker-library/wordpress (docker-entrypoint.sh, wp-config-docker.php) and
# docker-library/official-images. The tags are newer than those files, and were taken from public deployments.
services:
  app:
    image: wordpress:7.1.5-php8.3-apache
    depends_on:
      db:
        condition: service_healthy
    # The image's entrypoint fills the volume only for a command that begins with apache2.
    command: ["apache2-cloudy"]
    ports:
      - "${HTTP_PORT}:80"
    # WordPress reads its password at each request as a user who may not read root's files.
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: wordpress
      WORDPRESS_DB_USER: wordpress
      WORDPRESS_DB_PASSWORD: "${DB_PASSWORD}"
      WORDPRESS_CONFIG_EXTRA: "require '/cloudy/config.php';"
      APP_NAME: "${APP_NAME}"
      ADMIN_USER: "${ADMIN_USER}"
      ADMIN_EMAIL: "${ADMIN_EMAIL}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_URLS: "${CLOUDY_URLS}"
      CLOUDY_SMTP_HOST: "${CLOUDY_SMTP_HOST}"
      CLOUDY_SMTP_PORT: "${CLOUDY_SMTP_PORT}"
      CLOUDY_MAIL_FROM: "${CLOUDY_MAIL_FROM}"
    volumes:
      - site:/var/www/html
      - ./start.sh:/usr/local/bin/apache2-cloudy:ro
      - ./config.php:/cloudy/config.php:ro
      - ./setup.php:/cloudy/setup.php:ro
    secrets:
      - admin_password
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
      test: ["CMD", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:80/wp-login.php"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 120s
    labels:
      cloudy.service.type: wordpress
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "80"
      cloudy.service.description: A web site
      cloudy.service.path: /
  db:
    image: mariadb:11.4.14
    environment:
      MARIADB_AUTO_UPGRADE: "1"
      MARIADB_DATABASE: wordpress
      MARIADB_USER: wordpress
      MARIADB_PASSWORD: "${DB_PASSWORD}"
      MARIADB_ROOT_PASSWORD_FILE: /run/secrets/db_root_password
    secrets:
      - db_root_password
    volumes:
      - db:/var/lib/mysql
      - ./digest.sh:/cloudy/digest.sh:ro
    restart: unless-stopped
    mem_limit: 384m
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
volumes:
  site:
  db:
secrets:
  db_root_password:
    file: ./secrets/db_root_password
  admin_password:
    file: ./secrets/admin_password
  cloudy_ca:
    file: ./cloudy-ca.crt
