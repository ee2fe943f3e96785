services:
  web:
    image: notes:1
    command: [/bin/busybox, httpd, -f, -p, "80", -h, /www]
    init: true
    ports: ["${HTTP_PORT}:80"]
    volumes: ["data:/data"]
    restart: unless-stopped
    mem_limit: 32m
    cpus: 1
    pids_limit: 32
    labels:
      cloudy.service.type: web
      cloudy.service.name: Notes
      cloudy.service.port: "80"
      cloudy.service.path: /
volumes:
  data:
