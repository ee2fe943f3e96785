# Source: ether/etherpad (Dockerfile, settings.json.docker). The tag is that of Umbrel's store.
services:
  app:
    image: etherpad/etherpad:3.3.3
    ports:
      - "${HTTP_PORT}:9001"
    environment:
      TITLE: "${APP_NAME}"
      ADMIN_PASSWORD: "${ADMIN_PASSWORD}"
      TRUST_PROXY: "true"
      PUBLIC_URL: "${CLOUDY_URL}"
      ADMIN_SECRET: "${API_SECRET}"
      USER_SECRET: "${API_SECRET}"
      TZ: "${CLOUDY_TZ}"
    # Pads that were begun in DirtyDB stay there.
    command:
      - sh
      - -euc
      - |
        export DB_TYPE=sqlite DB_FILENAME=/opt/etherpad-lite/var/etherpad.sqlite
        if [ -s var/dirty.db ]; then
          export DB_TYPE=dirty DB_FILENAME=/opt/etherpad-lite/var/dirty.db SUPPRESS_ERRORS_IN_PAD_TEXT=true
        fi
        cd src
        exec node --require tsx/cjs node/server.ts
    volumes:
      - data:/opt/etherpad-lite/var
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
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9001/"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 60s
    labels:
      cloudy.service.type: etherpad
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "9001"
      cloudy.service.description: Shared notepads
      cloudy.service.path: /
volumes:
  data:
