# Source: docker-library/httpd (2.4/Dockerfile). The tag is newer than that file, and was taken from public
# deployments and a quotation of its change log.
services:
  web:
    image: httpd:2.4.71
    ports:
      - "${HTTP_PORT}:80"
    environment:
      EDITOR_USER: "${EDITOR_USER}"
    command:
      - /bin/sh
      - -euc
      - |
        htpasswd -ciB /usr/local/apache2/editors "$$EDITOR_USER" < /run/secrets/editor_password
        mkdir -p /tmp/locks
        chown -R www-data: /tmp/locks /usr/local/apache2/htdocs
        rm -f /tmp/httpd.pid
        exec httpd -DFOREGROUND -f /cloudy/httpd.conf
    secrets:
      - editor_password
    volumes:
      - pages:/usr/local/apache2/htdocs
      - ./httpd.conf:/cloudy/httpd.conf:ro
    restart: unless-stopped
    mem_limit: 64m
    cpus: 0.5
    pids_limit: 100
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/80 && printf 'GET /.health HTTP/1.0\\r\\n\\r\\n' >&3 && grep ' 204 ' <&3"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 10s
    labels:
      cloudy.service.type: web
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "80"
      cloudy.service.description: A web site
      cloudy.service.path: /
volumes:
  pages:
secrets:
  editor_password:
    file: ./secrets/editor_password
