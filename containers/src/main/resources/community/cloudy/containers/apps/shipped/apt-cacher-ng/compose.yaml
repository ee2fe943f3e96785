# Source: Debian's package; its makers publish no image. The tag was taken from public deployments that pin
# its digest.
services:
  cache:
    image: debian:13.8-slim
    ports:
      - "${PROXY_PORT}:3142"
    environment:
      DEBIAN_FRONTEND: noninteractive
    # Debian's own package, so it runs on every kind of board.
    command:
      - /bin/sh
      - -euc
      - |
        if ! [ -x /usr/sbin/apt-cacher-ng ]; then
          # The packages are kept, so that only the first start needs the Internet.
          mkdir -p /program/new/partial
          if apt-get update --error-on=any &&
            apt-get install -y --no-install-recommends -o Dir::Cache::archives=/program/new apt-cacher-ng ca-certificates
          then
            rm -f /program/*.deb
            mv /program/new/*.deb /program/
          else
            apt-get install -y --no-install-recommends /program/*.deb
          fi
        fi
        mkdir -p /run/apt-cacher-ng
        chown -R apt-cacher-ng:apt-cacher-ng /run/apt-cacher-ng /var/cache/apt-cacher-ng
        exec setpriv --reuid apt-cacher-ng --regid apt-cacher-ng --clear-groups \
          apt-cacher-ng -c /etc/apt-cacher-ng ForeGround=1 Port=3142
    volumes:
      - packages:/var/cache/apt-cacher-ng
      - program:/program
    restart: unless-stopped
    mem_limit: 256m
    cpus: 1.0
    pids_limit: 100
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    healthcheck:
      test: ["CMD", "perl", "-MIO::Socket::INET", "-e", "$$s = IO::Socket::INET->new('127.0.0.1:3142') or exit 1; print $$s qq(GET /acng-report.html HTTP/1.0\\r\\n\\r\\n); exit(<$$s> !~ / 200 /)"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 5m
    labels:
      cloudy.service.type: apt_proxy
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "3142"
      cloudy.service.description: Debian packages from nearby
volumes:
  packages:
  program:
