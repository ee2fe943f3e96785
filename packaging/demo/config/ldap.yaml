# Members sign in through the community's LDAP directory: docs/people.md. A change needs a restart.
auth:
  ldap:
    servers: ["ldaps://127.0.0.1:$port"]
    # Leave this out if the server's certificate is from a public authority.
    ca_file: $ca_file
    base: dc=example,dc=org
    # The account that looks members up. Leave both out where anybody may search.
    bind_dn: cn=node,dc=example,dc=org
    bind_password_file: $password_file
  roles:
    # Everybody in the directory may look; this group may also run services.
    viewer: ["*"]
    operator: ["cn=operators,dc=example,dc=org"]
