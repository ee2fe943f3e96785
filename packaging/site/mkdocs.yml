# Read by ./build, which puts the documents beside it.
site_name: Cloudy
docs_dir: pages
site_dir: site
use_directory_urls: false
plugins: [search]
theme:
  name: null
  custom_dir: theme
  include_search_page: true
markdown_extensions:
  - tables
  - fenced_code
  - toc
nav:
  - Cloudy: README.md
  - Documents: docs/index.md
  - First day: docs/first-day.md
  - Tutorial: docs/tutorial.md
  - Example community: docs/example.md
  - How-tos:
      - Hardware: docs/hardware.md
      - Installing: docs/install.md
      - Box care: docs/box-care.md
      - Hosting for members: docs/hosting.md
      - From an older Cloudy: docs/migrate.md
      - Roll-outs: docs/rollout.md
      - Running a node: docs/running-a-node.md
      - State files and their repair: docs/state.md
      - Upgrade notes: docs/upgrading.md
      - Troubleshooting: docs/troubleshooting.md
      - Agreements with neighbours: docs/agreements.md
      - NAT, tunnels and IPv6: docs/nat.md
      - Revoke a node: docs/revocation.md
      - Users: docs/people.md
      - LDAP directories: docs/directories.md
      - Services: docs/services.md
      - Containers: docs/containers.md
      - Stacks: docs/stacks.md
      - Apps: docs/apps.md
      - What the node supplies to apps: docs/app-contract.md
      - Backups: docs/backup.md
      - Managing modules: docs/modules.md
      - Dashboard: docs/dashboard.md
      - The API: docs/api.md
  - Modules:
      # Each with its title, by ./build.
  - Reference:
      - Configuration: docs/reference/configuration.md
      - Commands: docs/reference/cli.md
      - API operations: docs/reference/api.md
      - Metrics: docs/reference/metrics.md
      - Modules: docs/reference/modules.md
      - Rules of stacks: docs/reference/stack-rules.md
      - Rules of backups: docs/reference/backup-rules.md
      - Rules of access: docs/reference/access-rules.md
      - The format of apps: docs/reference/app-format.md
      - Limits: docs/limits.md
      - Ports: docs/ports.md
      - Glossary: docs/glossary.md
      - Wire formats: docs/wire-formats.md
  - Explanations:
      - Architecture: docs/architecture.md
      - Security model: docs/trust.md
      - Decisions: docs/decisions.md
      - Performance: docs/performance.md
  - Contributing:
      - Conventions: docs/contributing.md
      - Extending Cloudy: docs/extending.md
      - Testing: docs/testing.md
      - Releasing: docs/releasing.md
  - Security policy: docs/SECURITY.md
