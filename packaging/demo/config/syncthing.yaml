# Folders that are shared with other nodes and phones: services/syncthing/README.md.
services:
  syncthing:
    enabled: true
    # On a box, leave out all the rest.
    port: $port
    gui_port: $gui_port
    local_discovery: false
