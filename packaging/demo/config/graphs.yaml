# Graphs of traffic by SNMP, and of latency by ping: services/graphs/README.md.
services:
  graphs:
    enabled: true
    # For a graph within a minute. On a box, leave both out to measure every five minutes.
    interval: 10s
    store: {fine: {step: 10s, keep: 1d}}
    credentials:
      # SNMPv2c; a real device has port 161.
      - {name: example, community_file: $community_file, port: $snmp_port}
    devices:
      - {id: this-machine, title: This machine, address: 127.0.0.1, credential: example, ports: [lo]}
    # Other nodes are not pinged on loopback. On a box, leave this out to see how well they answer.
    community: {enabled: false}
    # The API of guifi.net's snpservices.
    snpservices: {port: $port}
