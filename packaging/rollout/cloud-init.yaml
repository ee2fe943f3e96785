#cloud-config
# Replace GOSSIP_KEY, ADMIN_PASSWORD, PACKAGE_URL and the seed's address; see docs/rollout.md.
# The node takes the machine's host name.
package_update: true
packages: [ca-certificates, curl]
write_files:
  - {path: /etc/cloudy/gossip.key, permissions: "0600", content: "GOSSIP_KEY"}
  - {path: /etc/cloudy/admin.password, permissions: "0600", content: "ADMIN_PASSWORD"}
  - path: /etc/cloudy/cloudy.yaml
    content: |
      node: {community: village}
      gossip: {join: [10.1.2.3], encrypt_key_file: /etc/cloudy/gossip.key}
      auth: {admin_password_file: /etc/cloudy/admin.password}
runcmd:
  - set -e
  - curl -fsSL --retry 5 -o /var/cache/cloudy.deb "PACKAGE_URL"
  - DEBIAN_FRONTEND=noninteractive apt-get install -y /var/cache/cloudy.deb
  - cloudy config check
