# Source: jellyfin/jellyfin-packaging (docker/Dockerfile) and jellyfin/jellyfin (StartupController). The tag
# is newer than those files, and was taken from public deployments.
services:
  app:
    image: jellyfin/jellyfin:12.4
    entrypoint: ["/cloudy/start.sh"]
    ports:
      - "${HTTP_PORT}:8096"
    volumes:
      - config:/config
      - cache:/cache
      - media:/media
      - ${FOLDER_FILMS:-media}:/films:ro
      - ./start.sh:/cloudy/start.sh:ro
    environment:
      JELLYFIN_PublishedServerUrl: "${CLOUDY_URL}"
      ADMIN_USER: "${ADMIN_USER}"
      TZ: "${CLOUDY_TZ}"
      CLOUDY_TRUSTED_PROXIES: "${CLOUDY_TRUSTED_PROXIES}"
    secrets:
      - admin_password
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
      # While it migrates its data it answers too, but not with this word.
      test: ["CMD", "sh", "-c", "curl -fsS http://127.0.0.1:8096/health | grep ^Healthy"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 3600s
    labels:
      cloudy.service.type: jellyfin
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "8096"
      cloudy.service.description: Films, music and pictures
      cloudy.service.path: /
volumes:
  config:
  cache:
  media:
secrets:
  admin_password:
    file: ./secrets/admin_password
