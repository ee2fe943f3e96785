# The configuration of this node. Every key has a default; /usr/share/doc/cloudy/reference lists them.
# "cloudy setup" asks what it needs to know and writes this file; "cloudy config check" looks at it.
# Files in conf.d/ are read after it. "cloudy reload" applies a change, or says that it needs
# "systemctl restart cloudy".

# node: {name: attic, community: guifi}
# gossip:
#   join: [10.1.2.3:7946]
#   encrypt_key_file: /etc/cloudy/gossip.key   # cloudy keygen; the same on all nodes
