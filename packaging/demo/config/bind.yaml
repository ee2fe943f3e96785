# A DNS server with a name for each node and service in cloudy.internal: services/bind/README.md.
services:
  bind:
    enabled: true
    # On a box, leave out all the rest: it then serves port 53 of all addresses, and resolves other names too.
    listen: [127.0.0.1]
    port: $port
    control_port: $control_port
    statistics_port: $statistics_port
    recursion: false
    dnssec: false
    # Debian's user and AppArmor profile for BIND cannot read this folder.
    user: $user
    program: $program
