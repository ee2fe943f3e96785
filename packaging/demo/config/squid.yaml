# A caching web proxy for everybody who can sign in: services/squid/README.md.
services:
  squid:
    enabled: true
    port: $port
    # On a box, leave out all the rest: it then listens on all addresses, is announced, and reaches the web.
    listen: [$address]
    memory_mb: 8
    disk_mb: 0
    destinations:
      # Only the example's page. It is not on loopback, which the proxy never fetches from.
      allow: [$page_address]
      own_ports: ["$page_port"]
      homes: true
