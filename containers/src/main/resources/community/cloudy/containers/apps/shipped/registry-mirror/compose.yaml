# Source: distribution/distribution-library-image (Dockerfile, config-example.yml) and
# distribution/distribution at 3.1.1 (registry/proxy). The tag was taken from public deployments that pin its
# digest.
services:
  registry:
    image: registry:3.1.2
    entrypoint: ["/cloudy/start.sh", "/etc/distribution/config.yml"]
    ports:
      - "${HTTP_PORT}:5000"
    environment:
      REGISTRY_PROXY_REMOTEURL: "${REMOTE_URL}"
      REGISTRY_STORAGE_DELETE_ENABLED: "true"
      REGISTRY_LOG_LEVEL: warn
      OTEL_TRACES_EXPORTER: "none"
    volumes:
      - images:/var/lib/registry
      - ./start.sh:/cloudy/start.sh:ro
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
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:5000/v2/"]
      interval: 15s
      timeout: 10s
      retries: 5
      start_period: 10s
    labels:
      cloudy.service.type: docker-registry
      cloudy.service.name: "${APP_NAME}"
      cloudy.service.port: "5000"
      cloudy.service.description: Images from nearby
      cloudy.service.path: /v2/
volumes:
  images:
