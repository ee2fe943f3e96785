# A node of the example community. On a box this file is /etc/cloudy/cloudy.yaml; all keys are in
# docs/reference/configuration.md.
# ./run writes it and conf.d/10-*.yaml at each start. Put your own changes into another file in conf.d.
node:
  name: $name
  community: example
  # The key, accounts and stacks; /var/lib/cloudy on a box.
  data: $data
gossip:
  # On a box, leave this out to use all addresses.
  bind: $address:$gossip_port
  # Any member will do. They are tried until one answers.
  join: [$seeds]
  # The same on all nodes; "cloudy keygen" makes one.
  encrypt_key_file: $key_file
  # For HashiCorp's command: serf members -rpc-addr=$address:$rpc_port
  rpc: $address:$rpc_port
  tags: {role: example}
discovery:
  # Both would send to the local network. On a box, leave them out to find neighbours there.
  mdns: false
  lists: []
api:
  # The dashboard and the REST API. An address other than loopback needs api.tls.
  listen: $address:$api_port
  # For the cloudy command, which needs no login there.
  socket: $socket
containers:
  # Empty means no apps. On a box, leave this out to use /var/run/docker.sock.
  engine: $engine
