# Sends this node's backups, encrypted, to neighbours that have agreed: services/copies/README.md.
services:
  copies:
    enabled: true
