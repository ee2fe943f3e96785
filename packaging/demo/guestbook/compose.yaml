# A stack is a Compose project: docs/stacks.md.
services:
  web:
    image: cloudy-example/guestbook:1
    command: [/bin/busybox, httpd, -f, -p, "8080", -h, /www]
    init: true
    restart: unless-stopped
    mem_limit: 32m
    # Published at the node's address.
    ports: ["${PORT}:8080"]
    # Volumes are backed up.
    volumes: ["entries:/data"]
    # These announce it to the community.
    labels:
      cloudy.service.type: website
      cloudy.service.name: Guestbook
      cloudy.service.description: An app that keeps what you write
      cloudy.service.port: "8080"
      cloudy.service.path: /
volumes:
  entries: {}
