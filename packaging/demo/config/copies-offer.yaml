# Stores neighbours' encrypted backups, each after "cloudy copies allow": services/copies/README.md.
services:
  copies:
    enabled: true
    offer:
      # For all neighbours together.
      room: 200m
      port: $port
